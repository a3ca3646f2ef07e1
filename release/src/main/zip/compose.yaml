# Restante with MariaDB. This file is validated, but no engine has run it.
# The first start needs four variables, for example in the file .env beside this one:
#   MARIADB_ROOT_PASSWORD=<random; a backup and a restore need it>
#   RESTANTE_DB_PASSWORD=<random>
#   RESTANTE_ADMIN_TOKEN=rst_<at least 20 random characters>
#   RESTANTE_KEYS_CREATE=true
# Afterwards, remove the last two, and back up keys.json in the volume "restante".
name: restante
services:
  restante:
    build:
      context: .
      dockerfile: Containerfile
    depends_on:
      mariadb:
        condition: service_healthy
    environment:
      RESTANTE_DB_URL: ${RESTANTE_DB_URL:-jdbc:mariadb://mariadb:3306/restante}
      RESTANTE_DB_USER: restante
      RESTANTE_DB_PASSWORD: ${RESTANTE_DB_PASSWORD:?Set RESTANTE_DB_PASSWORD}
      RESTANTE_NODE: node1
      RESTANTE_ADMIN_TOKEN:
      RESTANTE_KEYS_CREATE:
      RESTANTE_START_RESTORED:
    ports:
      - "127.0.0.1:8080:8080"
    volumes:
      - restante:/var/lib/restante
    stop_grace_period: 70s
    restart: unless-stopped
  mariadb:
    build:
      context: .
      dockerfile: Containerfile.mariadb
    command: >-
      --character-set-server=utf8mb4 --max-connections=300 --max-prepared-stmt-count=120000
      --innodb-log-file-buffering=ON
    environment:
      MARIADB_DATABASE: restante
      MARIADB_USER: restante
      MARIADB_PASSWORD: ${RESTANTE_DB_PASSWORD:?Set RESTANTE_DB_PASSWORD}
      MARIADB_ROOT_PASSWORD: ${MARIADB_ROOT_PASSWORD:?Set MARIADB_ROOT_PASSWORD}
    healthcheck:
      test: [CMD, healthcheck.sh, --connect, --innodb_initialized]
      interval: 5s
      retries: 24
    volumes:
      - mariadb:/var/lib/mysql
    restart: unless-stopped
volumes:
  mariadb:
  restante:
