package boot

import (
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strings"
)

// Dependency says when a key, or a whole section, has no effect. A check refuses such a setting. A start only warns,
// because earlier releases accepted it.
type Dependency struct {
	Key        string
	Needs      string // keys of which one must be set, joined by " or "
	ReplacedBy string // a key that wins over it
	Advice     string
	AdviceZH   string
}

// Dependencies are those of one program.
type Dependencies []Dependency

const hospitalLink = "hospital.addr or hospital.listen or hospital.wst846"

// NodeDependencies are those of cloud.json. Most integrations are not here, since they refuse an incomplete section.
var NodeDependencies = Dependencies{
	{Key: "accounts", Needs: "accounts.issuer"},
	{Key: "admin.from", Needs: "admin.listen"},
	{Key: "backups.s3", Needs: "backups.s3.bucket"},
	{Key: "demo", Needs: "trial"},
	{Key: "gm", Needs: "gm.listen"},
	{Key: "hospital.from", Needs: "hospital.listen or hospital.wst846.listen"},
	{Key: "hospital.profiles", Needs: hospitalLink},
	{Key: "hospital.records", Needs: "hospital.addr or hospital.listen"},
	{Key: "hospital.tls", Needs: hospitalLink},
	{Key: "llm", Needs: "llm.url"},
	{Key: "neighbours", Needs: "neighbours.name"},
	{
		Key:      "outlet.data",
		Needs:    "outlet.listen",
		Advice:   "to open /v1/, move the address to regulator.listen",
		AdviceZH: "要开放 /v1/，请把地址移到 regulator.listen。",
	},
	{Key: "outlet.data", ReplacedBy: "regulator.listen"},
	{Key: "outlet.peers", Needs: "outlet.listen"},
	{Key: "outlet.routes", Needs: "outlet.peers"},
	{Key: "pages", Needs: "pages.cert"},
	{Key: "phone", Needs: "phone.listen or phone.address"},
	{Key: "phone.tls", Needs: "phone.tls.cert"},
	{Key: "safe.keys", Needs: "safe.file"},
	{Key: "smsDir", Needs: "trial"},
	{Key: "tv", Needs: "tv.listen"},
	{Key: "tv.tls", Needs: "tv.tls.cert"},
}

// StationDependencies are those of station.json.
var StationDependencies = Dependencies{
	{Key: "gm", Needs: "gm.port"},
	{Key: "screenWidthMM", Needs: "screenWidthPx"},
}

// Unmet lists the dependencies whose key has no effect in a configuration, given as a struct or a map of sections.
func (all Dependencies) Unmet(config any) (unmet Dependencies) {
	var tree any
	raw, _ := json.Marshal(config) // it was decoded from JSON
	_ = json.Unmarshal(raw, &tree)
	set := func(key string) bool { return hasValue(lookUp(tree, key)) }
	for _, d := range all {
		lacking := d.Needs != "" && !slices.ContainsFunc(strings.Split(d.Needs, " or "), set)
		if set(d.Key) && (lacking || set(d.ReplacedBy)) {
			unmet = append(unmet, d)
		}
	}
	return unmet
}

// Problem words an unmet dependency, to follow its key.
func (d Dependency) Problem() string {
	if d.ReplacedBy != "" {
		return "has no effect beside " + d.ReplacedBy
	}
	return strings.TrimSuffix("has no effect without "+d.Needs+"; "+d.Advice, "; ")
}

// Check reports each setting of config that has no effect.
func (all Dependencies) Check(r *Report, config any) {
	for _, d := range all.Unmet(config) {
		r.Add(d.Key, errors.New(d.Problem()))
	}
}

// Warn logs each setting of config that has no effect.
func (all Dependencies) Warn(log *slog.Logger, config any) {
	for _, d := range all.Unmet(config) {
		log.Warn("a setting is ignored", "key", d.Key, "problem", d.Problem())
	}
}

// lookUp follows a dotted key. Like the decoder, it ignores case.
func lookUp(tree any, key string) any {
	for part := range strings.SplitSeq(key, ".") {
		object, _ := tree.(map[string]any)
		tree = nil
		for name, value := range object {
			if strings.EqualFold(name, part) {
				tree = value
			}
		}
	}
	return tree
}

// hasValue reports whether decoded JSON holds anything but zero values.
func hasValue(v any) bool {
	switch v := v.(type) {
	case map[string]any:
		return slices.ContainsFunc(slices.Collect(maps.Values(v)), hasValue)
	case []any:
		return len(v) > 0
	}
	return v != nil && v != "" && v != false && v != 0.0
}
