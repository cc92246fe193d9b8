# One node of the cluster. run.sh fills in the words between @; docs/operation/databases.md explains the settings.
scope: tongguan
name: @NAME@

etcd3:
  hosts: [10.77.0.21:2379, 10.77.0.22:2379, 10.77.0.23:2379]

restapi:
  listen: @ADDRESS@:8008
  connect_address: @ADDRESS@:8008

bootstrap:
  dcs:
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
    primary_start_timeout: 0
    synchronous_mode: quorum
    synchronous_mode_strict: true
    synchronous_node_count: 1
    postgresql:
      use_pg_rewind: true
      parameters:
        max_connections: 500
  initdb: [{encoding: UTF8}, {locale: C}, data-checksums]

postgresql:
  listen: @ADDRESS@:5432
  connect_address: @ADDRESS@:5432
  bin_dir: @BIN@
  data_dir: @FOLDER@/data
  pgpass: @FOLDER@/pgpass
  authentication:
    superuser: {username: postgres, password: @PASSWORD@}
    replication: {username: replicator, password: @PASSWORD@}
  parameters:
    unix_socket_directories: @FOLDER@
  pg_hba:
    - local all all scram-sha-256
    - host all all 10.77.0.0/24 scram-sha-256
    - host replication replicator 10.77.0.0/24 scram-sha-256
