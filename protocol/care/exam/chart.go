package exam

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var chartVitals = care.ChartSummary{Panel: care.ChartVitals, Items: vitalsSince(time.Time{})}

var chartTimeline = care.ChartTimeline{Label: "测量记录", Icon: "heart-pulse", Kind: KindObservation, Item: timelineItem}

func timelineItem(_ protocol.Reader, rec *protocol.Record) (care.ChartItem, error) {
	o, err := current(rec)
	if err != nil || !o.Counts() {
		return care.ChartItem{}, err
	}
	item := care.ChartItem{At: o.ObservedAt, Title: "生命体征", Path: "/exam/reading/" + string(rec.Ref.ID)}
	for _, w := range Whats() { // critical values stand alone
		if flag, _, _ := o.summary(w); flag.Alarming() {
			figure, unit := figureOf(&o, w)
			item.Terms = append(item.Terms, "·", w.Name(), figure, unit)
		}
	}
	if item.Terms == nil {
		for _, f := range brief(&o) {
			item.Terms = append(item.Terms, "·", f.Name, f.Figure, f.Unit)
		}
	}
	item.Terms = item.Terms[min(1, len(item.Terms)):] // without the first separator
	item = item.Marked(overallMark(&o))
	if w, _, _, ok := leading(&o); ok && item.Level == care.ChartWarning {
		item.Title = w.Name() // or a high glucose would read as a verdict on the pressure, which is listed first
	}
	return item, nil
}

// vitalsSince gives the latest usable value of each vital sign, with its trend.
func vitalsSince(since time.Time) func(protocol.Reader, care.ID) ([]care.ChartItem, error) {
	return func(r protocol.Reader, person care.ID) (out []care.ChartItem, err error) {
		for _, w := range Whats() {
			readings, err := recentReadings(r, person, w, since)
			if err != nil {
				return nil, err
			}
			if len(readings) > 0 {
				out = append(out, vitalItem(person, w, readings))
			}
		}
		return out, nil
	}
}

// recentReadings lists the last usable readings, oldest first. Unlike series, it includes linked patient records.
func recentReadings(r protocol.Reader, person care.ID, w What, since time.Time) (out []past, err error) {
	for _, code := range w.Codes() {
		found, err := scan(r, protocol.Query{
			Index: "code", Match: []string{string(person), code}, From: since, Latest: true, Limit: 2 * trendEnough,
		})
		if err != nil {
			return nil, err
		}
		for _, p := range found {
			listed := slices.ContainsFunc(out, func(q past) bool { return q.ID == p.ID })
			if !listed && p.Obs.Counts() && valueFor(&p.Obs, w.Codes()) != nil {
				out = append(out, p)
			}
		}
	}
	sortByTime(out)
	return out[max(0, len(out)-trendEnough):], nil
}

func vitalItem(person care.ID, w What, readings []past) care.ChartItem {
	last := &readings[len(readings)-1].Obs
	figure, unit := figureOf(last, w)
	item := care.ChartItem{
		At: last.ObservedAt, Title: w.Name(), Terms: []string{figure, unit}, Path: "/exam/person/" + string(person),
	}
	for i := range readings {
		o := &readings[i].Obs
		v := valueFor(o, w.Codes())
		if n, ok := v.Value.Float(); ok && v.Code != codeDiastolic {
			item.Trend = append(item.Trend, care.TrendPoint{At: o.ObservedAt, Value: n})
		}
	}
	flag, quality, _ := last.summary(w)
	return item.Marked(markOf(w, flag, quality))
}

// TodaysReadings words the day's latest vital signs for a visit note. The caller checks consent.
func TodaysReadings(r protocol.Reader, person care.ID) (string, error) {
	y, m, d := r.Now().In(care.Zone).Date()
	items, err := vitalsSince(time.Date(y, m, d, 0, 0, 0, 0, care.Zone))(r, person)
	var parts []string
	for _, item := range items {
		text := item.Title + " " + strings.Join(item.Terms, " ")
		if status, _, _ := strings.Cut(item.Status, "||"); item.Level != care.ChartPlain {
			text += "（" + status + "）"
		}
		parts = append(parts, text)
	}
	if len(parts) == 0 {
		return "", err
	}
	return strings.Join(parts, "，") + "。", err
}
