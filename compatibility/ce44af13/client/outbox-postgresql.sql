--
-- PostgreSQL database dump
--

\restrict gZHbCKYqghK5up6bd3KW9ZytBNxtDwzDcRnfVKmwRITa5oiEE58WoueGgmlZG1c

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: public; Type: SCHEMA; Schema: -; Owner: -
--

-- *not* creating schema, since initdb creates it


--
-- Name: SCHEMA public; Type: COMMENT; Schema: -; Owner: -
--

COMMENT ON SCHEMA public IS '';


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: restante_application; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_application (
    name character varying(300) NOT NULL,
    token_hash character varying(64)
);


--
-- Name: restante_identity; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_identity (
    id integer NOT NULL,
    uuid character varying(36) NOT NULL,
    CONSTRAINT restante_identity_id_check CHECK ((id = 1))
);


--
-- Name: restante_once; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_once (
    scope character varying(300) NOT NULL,
    id character varying(300) NOT NULL,
    created_at bigint NOT NULL
);


--
-- Name: restante_outbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_outbox (
    id bigint NOT NULL,
    target character varying(300) NOT NULL,
    item_id character varying(128) NOT NULL,
    state character varying(8) DEFAULT 'PENDING'::character varying NOT NULL,
    code character varying(128),
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt bigint DEFAULT 0 NOT NULL,
    acknowledge_to character varying(300),
    acknowledger character varying(300),
    early_acks integer DEFAULT 0 NOT NULL,
    bytes integer NOT NULL,
    item text NOT NULL,
    CONSTRAINT restante_outbox_state_check CHECK (((state)::text = ANY ((ARRAY['PENDING'::character varying, 'SENT'::character varying, 'REJECTED'::character varying])::text[])))
);


--
-- Name: restante_outbox_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.restante_outbox ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.restante_outbox_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: restante_schema; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_schema (
    version integer NOT NULL
);


--
-- Name: restante_schema_addition; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_schema_addition (
    version integer NOT NULL
);


--
-- Name: restante_sender; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restante_sender (
    id integer NOT NULL,
    holder character varying(36),
    fence bigint DEFAULT 0 NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    CONSTRAINT restante_sender_id_check CHECK ((id = 1))
);


--
-- Data for Name: restante_application; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_application VALUES ('io.restante.test.client.outbox', 'd8a3d7480281a01119f9f779f33f3390e2e69d374f7659346379ecd79494c05a');


--
-- Data for Name: restante_identity; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_identity VALUES (1, '0dffbea5-4f5b-4146-ba1f-fa4b2a4cd6a8');


--
-- Data for Name: restante_once; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_once VALUES ('ship', 'order-17', 1799577644248);


--
-- Data for Name: restante_outbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (1, 'fixture-domain/queues/plain', 'rejected', 'REJECTED', 'NOT_FOUND', 1, 0, NULL, NULL, 0, 91, '{"messageId":"rejected","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{},"queue":"plain"}');
INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (2, 'fixture-domain/mailboxes/bob', 'sent', 'SENT', NULL, 0, 0, 'fixture-domain/mailboxes/own', '4c9612e050b06dba95a4ea1d59d41d58', 0, 92, '{"messageId":"sent","body":"AQ==","protocolVersion":1,"acknowledgeTo":"own","mailbox":"bob"}');
INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (4, 'fixture-domain/queues/ordered', 'second', 'PENDING', NULL, 0, 0, NULL, NULL, 0, 109, '{"messageId":"second","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{},"orderingKey":"k","queue":"ordered"}');
INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (7, 'fixture-domain/mailboxes/carol', 'job', 'PENDING', 'UNAUTHENTICATED', 1, 1799577644494, NULL, NULL, 0, 111, '{"messageId":"job","body":"Ag==","protocolVersion":1,"reportTo":"reports","replaceKey":"key","mailbox":"carol"}');
INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (6, 'fixture-domain/mailboxes/bob', 'pending', 'PENDING', 'UNAUTHENTICATED', 1, 1799577644512, NULL, NULL, 0, 117, '{"messageId":"pending","body":"AP8=","protocolVersion":1,"contentType":"image/png","ttlSeconds":3600,"mailbox":"bob"}');
INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (3, 'fixture-domain/queues/ordered', 'first', 'PENDING', 'UNAUTHENTICATED', 1, 1799577644523, NULL, NULL, 0, 191, '{"messageId":"first","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{"region":"eu"},"orderingKey":"k","notBefore":"2020-01-01T00:00:00Z","expiresAt":"2999-01-01T00:00:00Z","queue":"ordered"}');
INSERT INTO public.restante_outbox OVERRIDING SYSTEM VALUE VALUES (5, 'fixture-domain/topics/events', 'event', 'PENDING', 'UNAUTHENTICATED', 1, 1799577644532, NULL, NULL, 0, 256, '{"eventId":"event","type":"placed","key":"k","payload":{"text":"ü📦 ''a'' \\ \n"},"headers":{"region":"eu"},"schemaVersion":2,"occurredAt":"2020-01-01T00:00:00Z","correlationId":"correlation","causationId":"cause","expectedKeyPosition":0,"topic":"events"}');


--
-- Data for Name: restante_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_schema VALUES (1);


--
-- Data for Name: restante_schema_addition; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_schema_addition VALUES (2);


--
-- Data for Name: restante_sender; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restante_sender VALUES (1, '3f8887bd-7ad7-4d56-931f-049108b148c1', 1, 1799577644574);


--
-- Name: restante_outbox_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.restante_outbox_id_seq', 7, true);


--
-- Name: restante_application restante_application_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_application
    ADD CONSTRAINT restante_application_pkey PRIMARY KEY (name);


--
-- Name: restante_identity restante_identity_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_identity
    ADD CONSTRAINT restante_identity_pkey PRIMARY KEY (id);


--
-- Name: restante_once restante_once_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_once
    ADD CONSTRAINT restante_once_pkey PRIMARY KEY (scope, id);


--
-- Name: restante_outbox restante_outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_outbox
    ADD CONSTRAINT restante_outbox_pkey PRIMARY KEY (id);


--
-- Name: restante_schema_addition restante_schema_addition_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_schema_addition
    ADD CONSTRAINT restante_schema_addition_pkey PRIMARY KEY (version);


--
-- Name: restante_schema restante_schema_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_schema
    ADD CONSTRAINT restante_schema_pkey PRIMARY KEY (version);


--
-- Name: restante_sender restante_sender_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restante_sender
    ADD CONSTRAINT restante_sender_pkey PRIMARY KEY (id);


--
-- Name: restante_once_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX restante_once_age ON public.restante_once USING btree (created_at);


--
-- Name: restante_outbox_ack; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX restante_outbox_ack ON public.restante_outbox USING btree (acknowledge_to, item_id) WHERE (acknowledge_to IS NOT NULL);


--
-- Name: restante_outbox_order; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX restante_outbox_order ON public.restante_outbox USING btree (state, target, id);


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: -
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict gZHbCKYqghK5up6bd3KW9ZytBNxtDwzDcRnfVKmwRITa5oiEE58WoueGgmlZG1c

