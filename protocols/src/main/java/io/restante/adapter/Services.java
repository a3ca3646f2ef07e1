package io.restante.adapter;

import io.restante.body.Allowance;
import io.restante.node.LeaseHolders;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.time.Ticker;

/** What the engine uses. */
record Services(
    Applications applications,
    Sends sends,
    Sources sources,
    CallersTransaction transaction,
    TemporaryResources temporary,
    LeaseHolders holders,
    Allowance largeSends,
    Ticker ticker,
    Traces traces) {}
