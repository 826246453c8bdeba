# Prometheus alert rules. docs/runbook/daily.md has the scrape configuration that they expect.
groups:
  - name: xiangyi
    rules:
      - alert: XiangyiNodeDown
        expr: up{job="xiangyi-node"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A county node does not answer. Restart it, or replace it before another fails.
      - alert: XiangyiNoLeader
        expr: max by (county) (xiangyi_node_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The county accepts no writes. Bring back a majority of its nodes.
      - alert: XiangyiBackupOld
        expr: time() - max by (county) (xiangyi_node_backup_seconds or 0 * xiangyi_node_term) > 26 * 3600
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: No node has a backup from the last 26 hours. Run xyctl doctor.
      - alert: XiangyiBackupFailed
        expr: xiangyi_node_backup_failed == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The latest backup failed. Run xyctl doctor.
      - alert: XiangyiRestoreAuditFailed
        expr: xiangyi_node_restore_audit_failed == 1
        labels: {severity: critical}
        annotations:
          summary: Restored data failed its audit. Run xyctl doctor.
      - alert: XiangyiStorageDamaged
        expr: xiangyi_storage_state{state=~"damaged|refilling"} == 1 or xiangyi_storage_unsent_lost == 1
        labels: {severity: critical}
        annotations:
          summary: Records on a disk are damaged, and the repair is not finished. Run xyctl doctor.
      - alert: XiangyiStorageRepaired
        expr: xiangyi_storage_state{state="repaired"} == 1 or xiangyi_blobs_damaged_total > 0
        labels: {severity: warning}
        annotations:
          summary: Damaged files were found and replaced. Check the disk.
      - alert: XiangyiScrubOld
        expr: xiangyi_check_late == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A background check is overdue or has stalled. Run xyctl doctor.
      - alert: XiangyiCheckFailed
        expr: xiangyi_check_failed == 1
        labels: {severity: critical}
        annotations:
          summary: A stored entry differs from the proof log. Keep every disk as it is, and run xyctl doctor.
      - alert: XiangyiCapacity
        expr: xiangyi_capacity_days <= 180
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The disk or a system limit runs out within six months. Run xyctl doctor.
      - alert: XiangyiChangesParked
        expr: xiangyi_node_quarantine > 0 or max by (county, machine) (xiangyi_fleet_problem{problem="parked"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Changes could not be applied and wait for a person.
      - alert: XiangyiCustodyViolated
        expr: delta(xiangyi_node_custody_violations[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A station wrote without custody. Check for rebooking tasks.
      - alert: XiangyiDeliveriesLate
        expr: max by (county) (xiangyi_node_deliveries_late) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: An external system has not acknowledged a message. Run xyctl doctor.
      - alert: XiangyiMachineFailing
        expr: max by (county, kind, machine) (xiangyi_fleet_severity) == 3
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A station or node is failing. Run xyctl doctor on any node.
      - alert: XiangyiStationOffline
        expr: max by (county, machine) (xiangyi_fleet_problem{problem=~"offline|silent"})
        for: 15m
        labels: {severity: info}
        annotations:
          summary: The county does not hear this station, so its backlog is unknown.
      - alert: XiangyiStationSilent
        expr: time() - max by (county, site) (xiangyi_station_newest_seconds) > 72 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The county has had nothing from this station for three days.
      - alert: XiangyiStationBacklog
        expr: time() - max by (county, machine) (xiangyi_fleet_complete_seconds) > 24 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Records that are over a day old may exist only at this station. Check its power and uplink.
      - alert: XiangyiReplicaDiffers
        expr: max by (county, machine) (xiangyi_fleet_problem{problem="differs"})
        for: 30m
        labels: {severity: critical}
        annotations:
          summary: This station differs from the county and has not healed. Run xyctl doctor.
      - alert: XiangyiCustodyFrozen
        expr: max by (county, machine) (xiangyi_fleet_problem{problem="frozen"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: This station cannot sell slots. Run xyctl doctor.
      - alert: XiangyiDiskLow
        expr: min by (county, machine) (xiangyi_fleet_disk_free_ratio{kind="station"}) < 0.15 or xiangyi_disk_free_bytes / xiangyi_disk_total_bytes < 0.15
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Less than 15 % of the data disk is free.
      - alert: XiangyiCertificateExpiring
        expr: xiangyi_certificate_expiry_seconds - time() < 30 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A certificate expires within 30 days.
      - alert: XiangyiClockSkew
        expr: abs(xiangyi_clock_seconds - timestamp(xiangyi_clock_seconds)) > 60
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The clock is more than a minute off.
      - alert: XiangyiActionsSlow
        expr: histogram_quantile(0.95, rate(xiangyi_action_duration_seconds_bucket[10m])) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Saving takes more than a second. Check the disk.
