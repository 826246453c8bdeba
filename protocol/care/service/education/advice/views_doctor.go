package advice

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

type inquiryPage struct {
	Inquiry
	ID      care.ID
	Who     triage.Text       // who is ill, unless it is the asker
	Answers []screening.Reply // to the danger screen
	Cited   string
	Field   screen.Field
}

func (s *service) inquiryView(l *care.Look, in OneInquiry) (p inquiryPage, err error) {
	if p.Inquiry, err = in.read(l, l.Actor); err == nil {
		err = l.NeedConsent(p.Person, care.ConsentHealth)
	}
	if err != nil {
		return p, err
	}
	l.Saw(p.Person, 1)
	p.ID = in.Inquiry
	p.Field = screen.Field{Name: "text", Label: "回复或处理结果", Hint: "居民能看到。诊断和处方请另写病历", Type: "textarea"}
	if p.Text == care.Withheld { // the answers could give it away
		return p, nil
	}
	said, err := p.screened(l, p.ID)
	if err != nil {
		return p, err
	}
	p.Who = p.whoIsIll(said).Name()
	if said.Text != care.Withheld {
		p.Answers = slices.DeleteFunc(slices.Clone(said.Answers), func(r screening.Reply) bool { return r.Step() == screening.WhoQuestion })
	}
	lib, err := s.cache.load(l)
	if err != nil {
		return p, err
	}
	if lib.answerFor(&p.Inquiry, said); p.Article == "" {
		return p, nil
	}
	cited, err := current(l, p.Article)
	p.Cited = cited.Article.Title
	return p, err
}

type personPage struct {
	Person, Viewer care.ID
	Inquiries      screen.Table
	OfferAI        bool
	Field          screen.Field
	Suggestions    []care.Found[Generation]
}

func personView(l *care.Look, in care.AboutPerson) (personPage, error) {
	l.Saw(in.Person, 1)
	p := personPage{Person: in.Person, Viewer: l.Actor.ID}
	p.Field = screen.Field{Name: "text", Label: "年龄、病史、症状和体征", Hint: "这段文字会发给语言模型，请不要写姓名和住址", Type: "textarea"}
	p.Inquiries = screen.Table{
		Caption: "转给医生的咨询", Columns: []screen.Column{{Label: "咨询内容"}, {Label: "日期"}, {Label: "医生的回复"}},
		Empty: &screen.Empty{Title: "没有转给医生的咨询"},
	}
	inquiries, more, err := care.First(l, InquiryKind, InquiriesByPerson.For(in.Person).NewestFirst(), inquiriesListed)
	if err != nil {
		return p, err
	}
	p.Inquiries.Capped = more
	for _, f := range inquiries {
		other, err := screening.OtherPatient(l, in.Person, f.Ref)
		if err != nil {
			return p, err
		}
		if other != "" {
			continue
		}
		if shared, err := care.Exists(l, care.TaskKind.Ref(taskID(f.Ref.ID))); err != nil {
			return p, err
		} else if shared {
			p.Inquiries.Rows = append(p.Inquiries.Rows, screen.Row{Cells: []screen.Cell{
				{Text: clip(f.Value.Text, 40), Href: "/advice/inquiry/" + string(f.Ref.ID)},
				{Text: day(f.Value.At)}, {Text: clip(f.Value.Reply, 40)},
			}})
		}
	}
	settings, err := care.ReadOrNone(l, SettingsKind, settingsID)
	if err != nil {
		return p, err
	}
	p.OfferAI = settings.Suggestions
	// Older suggestions are out of date.
	generations, _, err := care.First(l, GenerationKind, GenerationsByPerson.For(in.Person).NewestFirst(), dailyGenerations)
	for _, f := range generations {
		if f.Value.expired(l.Now()) {
			f.Value.State = stateFailed
		}
		if f.Value.Doctor != "" {
			p.Suggestions = append(p.Suggestions, f)
		}
	}
	return p, err
}
