# Alert rules for Prometheus. Put the address of your copy of this repository in front of each runbook_url.
# They name no cluster: where one Prometheus watches several, add its label to "by (...)".
groups:
  - name: omnipaxos
    rules:
      - alert: OmniPaxosDoesNotServe
        # Where no node is left, there is no log to name either.
        expr: avg by (log) (omnipaxos_quorum) < 0.5 or on () avg(up{job="omnipaxos"}) == 0
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: "{{ if $labels.log }}Log {{ $labels.log }}{{ else }}The cluster{{ end }} decides nothing: most nodes have no healthy leader"
          description: "Writes wait. Check the database, or start the missing instances. If the logs are in memory, don't restart the instances that are left: they have the last copy."
          runbook_url: "docs/operate/alerts.md#omnipaxosdoesnotserve"

      - alert: OmniPaxosNodeDown
        expr: up{job="omnipaxos"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Start it again, with its disk if it has one. Without a shared database, one more failure may stop a cluster of three."
          runbook_url: "docs/operate/alerts.md#omnipaxosnodedown"

      - alert: OmniPaxosNodeUnhealthy
        # A node without a vote may be meant to have none, and a new log waits during an upgrade.
        expr: omnipaxos_reason{code!~"storage-failed|log-failed|log-diverged|history-lost|memory-low|tables-differ|no-vote|new-log"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.code }} for log {{ $labels.log }}"
          description: "Its health gives the reason. docs/operate/troubleshooting.md says what to do for each code."
          runbook_url: "docs/operate/alerts.md#omnipaxosnodeunhealthy"

      - alert: OmniPaxosReplicaFailed
        expr: omnipaxos_reason{code=~"storage-failed|log-failed|log-diverged|history-lost"} == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has stopped log {{ $labels.log }}: {{ $labels.code }}"
          description: "Its health names the cause. Fix that, and restart the instance."
          runbook_url: "docs/operate/alerts.md#omnipaxosreplicafailed"

      - alert: OmniPaxosTablesDiffer
        expr: omnipaxos_tables_differ == 1
        labels:
          severity: critical
        annotations:
          summary: "The table {{ $labels.table }} of {{ $labels.projection }} differs on {{ $labels.instance }}"
          description: "Its health says whether to rebuild this instance, or to correct the projection."
          runbook_url: "docs/operate/alerts.md#omnipaxostablesdiffer"

      - alert: OmniPaxosTablesNotCompared
        expr: omnipaxos_tables_uncompared_seconds > 6 * 3600
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not compared {{ $labels.projection }} with all voters for six hours"
          description: "Its log says which node is left out, and why."
          runbook_url: "docs/operate/alerts.md#omnipaxostablesnotcompared"

      - alert: OmniPaxosDiskFillsUp
        expr: disk_free_bytes{job="omnipaxos"} / disk_total_bytes < 0.1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of the disk of {{ $labels.path }} is free on {{ $labels.instance }}"
          description: "Free some space, or enlarge the disk. Equal disks fill up together, and then all writes stop."
          runbook_url: "docs/operate/alerts.md#omnipaxosdiskfillsup"

      - alert: OmniPaxosCertificateExpires
        expr: ssl_chain_expiry_seconds{job="omnipaxos"} < 21 * 86400
        labels:
          severity: warning
        annotations:
          summary: "A certificate of the bundle {{ $labels.bundle }} on {{ $labels.instance }} has {{ $value | humanizeDuration }} left"
          description: "Renew it. Nodes with an expired certificate can't connect."
          runbook_url: "docs/operate/alerts.md#omnipaxoscertificateexpires"

      - alert: OmniPaxosBackupOld
        # The voters take turns, so only the latest backup of all nodes counts.
        expr: min(omnipaxos_backup_age_seconds) > 1.5 * max(omnipaxos_backup_interval_seconds)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The cluster has missed a scheduled backup"
          description: "The logs and the health of the nodes say why."
          runbook_url: "docs/operate/alerts.md#omnipaxosbackupold"

      - alert: OmniPaxosScrubOld
        expr: omnipaxos_scrub_age_seconds > 2 * omnipaxos_scrub_interval_seconds
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "No scrub has read the storage of {{ $labels.instance }}"
          description: "Its log says why the scrub fails."
          runbook_url: "docs/operate/alerts.md#omnipaxosscrubold"

      - alert: OmniPaxosNodeRepaired
        expr: omnipaxos_repair_storages > 0 or increase(omnipaxos_repair_rebuilds_total[1d]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has repaired itself"
          description: "Its log names the copy of what it has replaced."
          runbook_url: "docs/operate/alerts.md#omnipaxosnoderepaired"

      - alert: OmniPaxosPeerUnreachable
        expr: omnipaxos_peer_connected == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} can't send to node {{ $labels.peer }}"
          description: "The health of {{ $labels.instance }} says why."
          runbook_url: "docs/operate/alerts.md#omnipaxospeerunreachable"

      - alert: OmniPaxosElections
        expr: max by (log) (increase(omnipaxos_elections_total[10m])) > 2
        labels:
          severity: warning
        annotations:
          summary: "The leader of log {{ $labels.log }} has changed {{ $value | humanize }} times in ten minutes"
          description: "A machine pauses, a link is bad, or the election timeout is too short."
          runbook_url: "docs/operate/alerts.md#omnipaxoselections"

      - alert: OmniPaxosRefuses
        expr: sum by (log) (rate(omnipaxos_refused_total[1m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Appends to log {{ $labels.log }} are refused"
          description: "Too many requests wait, or the log has ended or failed."
          runbook_url: "docs/operate/alerts.md#omnipaxosrefuses"

      - alert: OmniPaxosPeerFallsBehind
        # Only the leader always knows how far the others are.
        expr: omnipaxos_peer_lag > 1000 and delta(omnipaxos_peer_lag[5m]) >= 0 and on (instance, log) omnipaxos_leader == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.peer }} is {{ $value | humanize }} entries of log {{ $labels.log }} behind, and does not catch up"
          description: "Its health names a code, or its link or its disk is slow."
          runbook_url: "docs/operate/alerts.md#omnipaxospeerfallsbehind"

      - alert: OmniPaxosListenerFallsBehind
        # In a quiet application, a blocked listener is only a few entries behind.
        expr: (omnipaxos_subscription_lag > 1000 or omnipaxos_subscription_lag > 0 and omnipaxos_subscription_delay_seconds > 60) and delta(omnipaxos_subscription_lag[5m]) >= 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.subscription }} on {{ $labels.instance }} is {{ $value | humanize }} entries of log {{ $labels.log }} behind"
          description: "The listener is slow, waits for an upgrade, or has failed. The health component omniPaxosListeners says which."
          runbook_url: "docs/operate/alerts.md#omnipaxoslistenerfallsbehind"

      - alert: OmniPaxosMemoryLow
        # The room of a state and the sizes of the others add up to the limit.
        expr: >-
          sum by (instance) (omnipaxos_state_size_bytes) / (sum by (instance) (omnipaxos_state_size_bytes)
          + min by (instance) (omnipaxos_state_room_bytes - omnipaxos_state_size_bytes)) > 0.7
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The replicated states take {{ $value | humanizePercentage }} of their heap on {{ $labels.instance }}"
          description: "Remove data, or give every instance a larger heap. Its health names the largest states."
          runbook_url: "docs/operate/alerts.md#omnipaxosmemorylow"

      - alert: OmniPaxosWorksStuck
        # During its next attempt, a stuck work counts as running.
        expr: max by (state) (max_over_time(omnipaxos_works{state=~"failed|stuck"}[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} workflows of durable methods: {{ $labels.state }}"
          description: "They need an operator, or another service. /actuator/omnipaxoswork shows the step and the reason."
          runbook_url: "docs/operate/alerts.md#omnipaxosworksstuck"

      - alert: OmniPaxosBacklogOld
        # This includes paused methods, so that no pause is forgotten.
        expr: max by (method) (omnipaxos_work_queue_age_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A workflow of {{ $labels.method }} has been queued for {{ $value | humanizeDuration }}"
          description: "The method is paused, its limits are too low, or its steps are slow. The console shows its queue."
          runbook_url: "docs/operate/alerts.md#omnipaxosbacklogold"

      - alert: OmniPaxosSagasUndone
        # Some are undone in normal business, as after a declined card.
        expr: sum by (method) (increase(omnipaxos_work_ended_total{outcome="undone"}[30m])) > 2 > sum by (method) (increase(omnipaxos_work_ended_total[30m])) / 4
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "More than a quarter of the workflows of {{ $labels.method }} are undone after a failure"
          description: "A release has a bug, or another service is down. /actuator/omnipaxoswork?view=causes names the exception."
          runbook_url: "docs/operate/alerts.md#omnipaxossagasundone"
