package advice

import (
	"slices"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/education/advice/internal/medication"
)

// addStatuses leads with the named medicines that are stopped or in doubt. Only an allergy comes before them.
func (m *medicineAnswer) addStatuses(who patient, names []medication.Name) {
	var statuses []medicineAlert
	for _, name := range names {
		alert, e := statusOf(name, &who.course.Facts.Summary)
		if e == nil {
			continue
		}
		protected := slices.ContainsFunc(e.Current, func(s *summary.Statement) bool { return s.Protected })
		if protected || who.relative { // as in patient.alert
			alert = medicineAlert{Sentence: sentence("%s可能不合适。不要自己用，先问医生。", name.Word)}
		}
		alert.Serious, m.RuledOut = true, true
		said := func(a medicineAlert) bool { return a.Words == alert.Words && slices.Equal(a.Args, alert.Args) }
		if !slices.ContainsFunc(m.Alerts, said) {
			statuses = append(statuses, alert)
		}
	}
	if m.Allergic {
		m.Alerts = append(m.Alerts, statuses...)
		return
	}
	m.Alerts = append(statuses, m.Alerts...)
}

// statusOf returns a nil entry if the chart has nothing against the name. A stop counts only if nothing that the name
// can mean is in use: one stopped 降压药 must not end the others.
func statusOf(name medication.Name, chart *summary.Summary) (medicineAlert, *summary.Entry) {
	askFirst := func(words string) medicineAlert {
		return medicineAlert{Heading: "这种药请先问村医", Sentence: sentence(words, name.Word)}
	}
	inUse := false
	for i := range chart.Medicines {
		e := &chart.Medicines[i]
		if !means(name, &e.Statement) {
			continue
		}
		switch {
		case e.Disputed:
			return askFirst("%s怎么用，两位医生说的不一样，请先问村医。"), e
		case e.ReportedStop != nil:
			return askFirst("医院说要停%s，请先问村医。"), e
		case e.Questioned != nil:
			return askFirst("医院可能改了%s，怎么用请先问村医。"), e
		case e.Imported():
			return askFirst("以前的档案里写着%s，用不用请先问村医。"), e
		case e.Reported() && e.OnlyNamed():
			return askFirst("医院的记录提到%s，用不用请先问村医。"), e
		}
		inUse = true
	}
	at := slices.IndexFunc(chart.Ended, func(e summary.Entry) bool {
		return e.Fact == summary.Medicine && e.Status == summary.Stopped && means(name, &e.Statement)
	})
	if inUse || at < 0 {
		return medicineAlert{}, nil
	}
	e := &chart.Ended[at]
	stopped := sentence("医生在 %s 停了%s，不要自己接着用。", day(e.At), name.Word)
	return medicineAlert{Heading: "这种药医生已经停了", Sentence: stopped}, e
}
