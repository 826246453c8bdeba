package main

// target bounds one figure.
type target struct {
	bench, metric string
	limit
}

// limit is an upper or lower bound on a figure's value, or on its ratio.
type limit struct {
	bound        float64
	lower, ratio bool
}

func atMost(v float64) limit       { return limit{bound: v} }
func atLeast(v float64) limit      { return limit{bound: v, lower: true} }
func ratioAtMost(v float64) limit  { return limit{bound: v, ratio: true} }
func ratioAtLeast(v float64) limit { return limit{bound: v, lower: true, ratio: true} }

// targets are by family.
var targets = map[string][]target{
	"edge": {
		{"station.start", "seconds", atMost(1)},
		{"station.rss", "loaded_mb", atMost(200)},
		{"edge.save", "writers_64", ratioAtLeast(5)},
		{"edge.page", "p95_ms", atMost(10)},
		{"edge.chart", "p95_ms", atMost(30)},
	},
	"township": {
		{"township.page", "worst_p95_ms", atMost(100)},
		{"township.rss", "loaded_mb", atMost(1024)},
	},
	"desk": {
		{"desk.day", "cpu_ratio", atMost(0.33)}, // every cpu_ratio is to release 0.7
		{"desk.day", "growth", atMost(1.3)},
		{"desk.day", "worst_p95_ms", atMost(30)},
		{"desk.day", "memory_mb", atMost(256)},
		{"desk.day", "idle_cpu_percent", atMost(1)},
		{"desk.township", "cpu_ratio", atMost(0.27)},
		{"desk.township", "worst_p95_ms", atMost(30)},
		{"desk.township", "memory_mb", atMost(1024)},
		{"desk.checkin", "cpu_ratio", atMost(1.17)},
	},
	"counter": {
		{"counter.close", "p50_ms", ratioAtMost(1.5)},
		{"counter.stock", "p50_ms", ratioAtMost(1.5)},
		{"counter.ledger", "p50_ms", ratioAtMost(1.5)},
		{"counter.register", "p50_ms", ratioAtMost(1.5)},
		{"counter.injections", "p50_ms", ratioAtMost(1.5)},
		{"counter.bookings", "p50_ms", ratioAtMost(1.5)},
		{"counter.home", "p50_ms", ratioAtMost(1.5)},
	},
	"dashboard": {
		{"dashboard", "p95_ms", atMost(200)},
		{"dashboard.x10", "p95_ms", atMost(200)},
	},
	"sync": {
		{"sync.bytes_per_op", "bytes", atMost(45)},
		{"sync.nothing_new", "bytes", atMost(200)},
		{"sync.catchup", "ops_s", atLeast(20_000)},
		{"sync.thin", "share_64k", atLeast(0.95)},
		{"sync.thin", "share_256k", atLeast(0.95)},
		{"sync.thin", "share_64k_resets", atLeast(0.7)},
		{"sync.thin", "share_256k_resets", atLeast(0.7)},
		{"sync.urgent", "p95_s", atMost(5)},
		{"sync.urgent", "s_behind_50_people", atMost(2)},
		{"sync.urgent", "s_behind_500_people", atMost(1)},
		{"sync.pull_reads", "node_idle", ratioAtMost(1.5)},
		{"sync.pull_reads", "node_news", ratioAtMost(1.5)},
		{"sync.pull_reads", "station_idle", ratioAtMost(1.5)},
		{"sync.pull_reads", "station_news", ratioAtMost(1.5)},
		{"sync.pull_reads", "node_return", ratioAtMost(1.5)},
		{"sync.estimate", "worst_error", atMost(1.0 / 3)},
		{"sync.bootstrap", "seconds", atMost(2)},
	},
	"consult": {
		{"consult.message", "p95_s", atMost(2)},
		{"consult.photo", "seconds", atMost(15)},
	},
	"peers": {
		{"peers.jetstream", "ops_64_single", ratioAtLeast(0.5)},
		{"peers.jetstream", "ops_64", ratioAtLeast(0.5)},
	},
	"network": {
		{"network", "nat_s", atMost(10)},
		{"network", "outage_s", atMost(10)},
		{"network", "loss30_s", atMost(30)},
		{"network", "mtu1280_s", atMost(30)},
		{"network", "slow_reconnects", atMost(0)},
		{"network", "idle_mb_month", atMost(120)},
	},
	"scale": {
		{"station.scale", "start_1m", ratioAtMost(1.5)},
		{"station.scale", "home_1m", ratioAtMost(1.5)},
		{"station.scale", "readings_1m", ratioAtMost(1.5)},
		{"station.scale", "chart_1m", ratioAtMost(1.5)},
		{"station.scale", "save_1m", ratioAtMost(1.5)},
		{"station.scale", "private_1m", ratioAtMost(1.5)},
	},
	"triage": {
		{"triage.assess", "p95_ms", atMost(20)},
		{"triage.assess.10x", "p95_ms", atMost(20)},
	},
	"mqtt": {
		{"mqtt.ingest", "readings_s", ratioAtLeast(0.9)},
		{"mqtt.ingest", "lost", atMost(0)},
		{"mqtt.ingest", "twice", atMost(0)},
	},
	"cell": {
		{"cell.idle", "lone_percent", atMost(0.5)},
		{"cell.idle", "leader_percent", atMost(0.5)},
		{"cell.idle", "follower_percent", atMost(0.5)},
		{"cell.failover", "p95_s", atMost(1.5)},
		{"cell.failover", "portal_p95_s", atMost(2)},
		{"cell.failover", "portal_paused_p95_s", atMost(2)},
		{"cell.failover", "silent_p95_s", atMost(2.5)},
		{"cell.failover", "false_elections", atMost(0)},
		{"cell.storm", "p99_ms", atMost(250)},
		{"cell.restore", "records_whole", atLeast(50_000)},
	},
	"aged": {
		{"aged.backup", "gap_ratio", atMost(2)},
		{"aged.daily", "growth", atMost(2)},
		{"aged.replace", "equal_digests", atLeast(1)},
		{"aged.restore", "equal_digests", atLeast(1)},
	},
	"advice": {
		{"advice.search", "p95_ms", atMost(20)},
		{"advice.search", "p95_ms_10x", atMost(20)},
	},
	"phone": {
		{"phone.page", "first_load_kb", atMost(150)},
		{"phone.page", "p95_ms", atMost(20)},
	},
	"fhir": {
		{"fhir.export", "resources_s_10x", atLeast(10_000)},
		{"fhir.search", "p95_ms", atMost(50)},
		{"regulator.push", "time_10x", ratioAtMost(12)},
		{"regulator.fetch", "time_10x", ratioAtMost(12)},
		{"regulator.push", "peak_heap_10x", ratioAtMost(1.5)},
		{"regulator.fetch", "peak_heap_10x", ratioAtMost(1.5)},
	},
	"import": {
		{"import.residents", "cpu_ms_per_row", ratioAtMost(1.5)},
		{"import.residents", "peak_mb", atMost(1024)},
	},
	"export": {
		{"export", "cpu_s_10x", ratioAtMost(12)},
		{"export", "peak_heap_mb_10x", ratioAtMost(1.5)},
		{"export.imported", "peak_mb", atMost(400)},
	},
	"platform": {
		{"platform.upload", "items_s", ratioAtLeast(10)},
	},
	"county": {
		{"county.day", "disk_per_visit_kb", atMost(25)},
		{"county.day", "changes_per_visit", atMost(16)},
		{"county.day", "uplink_per_visit_kb", atMost(9)},
		{"county.day", "written_per_visit_kb", atMost(1000)},
		{"county.page", "worst_p95_ms", atMost(100)},
		{"county.page", "monthly_worst_p95_ms", atMost(100)},
		{"county.page", "history_worst_p95_ms", atMost(100)},
		{"county.page", "growth", atMost(1.5)},
		{"county.catchup", "cpu_ratio", atMost(0.81)},
		{"county.catchup", "slowest_alarm_s", atMost(2)},
		{"county.catchup", "portal_p95_ms", atMost(300)},
		{"county.review", "p95_s", atMost(1)},
	},
}
