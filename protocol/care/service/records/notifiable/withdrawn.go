package notifiable

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// reportAgainTask follows a card that went with its withdrawn note. The right patient's note suggests again what its
// diagnosis states, but nothing would recall a disease that the doctor added by hand.
var reportAgainTask = care.TaskType{
	Reason:   "notifiable-withdrawn",
	Label:    "重新报传染病",
	For:      []care.Role{care.Doctor, care.CountyDoctor},
	Paths:    []string{listPath},
	Grade:    care.GradeCallBack,
	Lower:    care.AlarmIfUrgent,
	Within:   24 * time.Hour,
	Outcomes: []string{"已重新报卡", "已核实，不需要报卡"},

	OutlivesWithdrawal: true,
}

func reportAgainID(note care.ID) care.ID { return care.ID(reportAgainTask.Reason) + "-" + note }

// missingReportAgain is the task that the site of a withdrawn visit has yet to open, or nil. It names neither patient
// nor disease.
func missingReportAgain(r protocol.Reader, note care.ID) (*care.Task, error) {
	withdrawn, err := care.Retracted(r, chart.VisitNoteKind.Ref(note))
	if err != nil {
		return nil, err
	}
	if !withdrawn {
		return nil, nil
	}
	ref := CardKind.Ref(note)
	card, err := care.ReadOrNone(r, CardKind, ref.ID)
	if err != nil {
		return nil, err
	}
	added := report{diseases: diseases().named(slices.DeleteFunc(card.Diseases, card.wasSuggested))}
	if card.Site != r.Site() || card.Certainty == notACase || len(added.diseases) == 0 {
		return nil, nil
	}
	opened, err := care.Exists(r, care.TaskKind.Ref(reportAgainID(note)))
	if err != nil {
		return nil, err
	}
	if opened {
		return nil, nil
	}
	t := &care.Task{
		Site:  card.Site,
		About: ref,
		Now:   added.urgent(),
		Words: "一张传染病报告卡已随病历作废。病例属实的，请在正确的病历上重新按“报传染病”",
	}
	if card.Site == protocol.County {
		t.For, t.Staff = care.CountyDoctor, card.By
	}
	return t, nil
}

func askToReportAgain(d *care.Deed, note care.ID) error {
	t, err := missingReportAgain(d, note)
	if err != nil {
		return err
	}
	if t == nil {
		return nil
	}
	return reportAgainTask.Open(d, reportAgainID(note), *t)
}
