# Your application in three containers, which keep their logs in its database. The data is kept by "down" and "up":
#   export DATABASE_PASSWORD=...
#   docker compose -f deploy/compose.yaml up -d
services:
  app:
    image: shop:1
    deploy:
      replicas: 3
    # An image of spring-boot:build-image reserves about 600 MB, and gives the rest to its heap.
    mem_limit: 1g
    restart: unless-stopped
    depends_on:
      db:
        condition: service_healthy
    environment:
      OMNIPAXOS_CLUSTER_DISCOVERY: database
      # Remove this if Flyway or Liquibase creates the tables.
      OMNIPAXOS_STORAGE_JDBC_INITIALIZESCHEMA: always
      # Docker only restarts a container that has exited. This one exits if the database loses writes, as in a restore.
      OMNIPAXOS_SHUTDOWN_EXITONFAILURE: "true"
      SPRING_DATASOURCE_URL: jdbc:postgresql://db/shop
      SPRING_DATASOURCE_USERNAME: shop
      SPRING_DATASOURCE_PASSWORD: ${DATABASE_PASSWORD:?}
    # Each container gets a free port of the host, which "docker compose ps" shows.
    ports:
      - "8080"
    # A container that stops completes its requests and steps first.
    stop_grace_period: 60s

  db:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_DB: shop
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD:?}
    # For the storage tool on this machine: database:jdbc:postgresql://127.0.0.1:15432/shop
    ports:
      - "127.0.0.1:15432:5432"
    volumes:
      - db:/var/lib/postgresql/data
    # Over TCP, because the server that creates the database at the first start only has a socket.
    healthcheck:
      test: ["CMD", "pg_isready", "--host=127.0.0.1", "--username=shop"]
      interval: 2s
      retries: 30

volumes:
  db:
