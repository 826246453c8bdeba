# For promtool test rules.
rule_files: [alerts.yml]
tests:
  - name: a healthy county raises no alert
    interval: 1m
    input_series:
      - {series: 'up{job="xiangyi-node"}', values: '1x300'}
      - {series: 'xiangyi_node_leader', values: '1x300'}
      - {series: 'xiangyi_node_term', values: '1x300'}
      - {series: 'xiangyi_node_backup_seconds', values: '0+60x300'}
      - {series: 'xiangyi_node_backup_failed', values: '0x300'}
      - {series: 'xiangyi_node_restore_audit_failed', values: '0x300'}
      - {series: 'xiangyi_storage_state{state="damaged"}', values: '0x300'}
      - {series: 'xiangyi_storage_state{state="repaired"}', values: '0x300'}
      - {series: 'xiangyi_check_late', values: '0x300'}
      - {series: 'xiangyi_check_failed', values: '0x300'}
      - {series: 'xiangyi_capacity_days', values: '900x300'}
      - {series: 'xiangyi_node_quarantine', values: '0x300'}
      - {series: 'xiangyi_node_custody_violations', values: '3x300'}
      - {series: 'xiangyi_node_deliveries_late', values: '0x300'}
      - {series: 'xiangyi_fleet_severity', values: '0x300'}
      - {series: 'xiangyi_station_newest_seconds', values: '0x300'}
      - {series: 'xiangyi_fleet_complete_seconds', values: '0+60x300'}
      - {series: 'xiangyi_fleet_problem{problem="device"}', values: '1x300'}
      - {series: 'xiangyi_disk_free_bytes', values: '50x300'}
      - {series: 'xiangyi_disk_total_bytes', values: '100x300'}
      - {series: 'xiangyi_certificate_expiry_seconds', values: '9999999x300'}
      - {series: 'xiangyi_clock_seconds', values: '0+60x300'}
      - {series: 'xiangyi_action_duration_seconds_bucket{le="0.512"}', values: '0+1x300'}
      - {series: 'xiangyi_action_duration_seconds_bucket{le="4.096"}', values: '0+1x300'}
      - {series: 'xiangyi_action_duration_seconds_bucket{le="+Inf"}', values: '0+1x300'}
    promql_expr_test:
      - expr: count(count by (alertname) (ALERTS{alertstate="firing"})) or vector(0)
        eval_time: 2h
        exp_samples: [{labels: '{}', value: 0}]
  - name: each fault raises its alert
    interval: 1m
    input_series:
      - {series: 'up{job="xiangyi-node"}', values: '0x300'}
      - {series: 'xiangyi_node_leader', values: '0x300'}
      - {series: 'xiangyi_node_term', values: '1x300'}
      - {series: 'xiangyi_node_backup_seconds', values: '-99999x300'}
      - {series: 'xiangyi_node_backup_failed', values: '1x300'}
      - {series: 'xiangyi_node_restore_audit_failed', values: '1x300'}
      - {series: 'xiangyi_storage_state{state="damaged"}', values: '1x300'}
      - {series: 'xiangyi_storage_state{state="repaired"}', values: '1x300'}
      - {series: 'xiangyi_check_late', values: '1x300'}
      - {series: 'xiangyi_check_failed', values: '1x300'}
      - {series: 'xiangyi_capacity_days', values: '90x300'}
      - {series: 'xiangyi_node_quarantine', values: '2x300'}
      - {series: 'xiangyi_node_custody_violations', values: '0+1x300'}
      - {series: 'xiangyi_node_deliveries_late', values: '1x300'}
      - {series: 'xiangyi_fleet_severity', values: '3x300'}
      - {series: 'xiangyi_station_newest_seconds', values: '-300000x300'}
      - {series: 'xiangyi_fleet_complete_seconds', values: '-99999x300'}
      - {series: 'xiangyi_fleet_problem{problem="offline"}', values: '1x300'}
      - {series: 'xiangyi_fleet_problem{problem="differs"}', values: '1x300'}
      - {series: 'xiangyi_fleet_problem{problem="frozen"}', values: '1x300'}
      - {series: 'xiangyi_disk_free_bytes', values: '5x300'}
      - {series: 'xiangyi_disk_total_bytes', values: '100x300'}
      - {series: 'xiangyi_certificate_expiry_seconds', values: '86400x300'}
      - {series: 'xiangyi_clock_seconds', values: '300+60x300'}
      - {series: 'xiangyi_action_duration_seconds_bucket{le="0.512"}', values: '0x300'}
      - {series: 'xiangyi_action_duration_seconds_bucket{le="4.096"}', values: '0+1x300'}
      - {series: 'xiangyi_action_duration_seconds_bucket{le="+Inf"}', values: '0+1x300'}
    promql_expr_test:
      - expr: count(count by (alertname) (ALERTS{alertstate="firing"})) or vector(0)
        eval_time: 2h
        exp_samples: [{labels: '{}', value: 23}]
