package away_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/caretest/lands"
	"xiangyi/protocol/care/service/away"
	"xiangyi/protocol/care/service/exam"
	"xiangyi/protocol/care/service/identity"
	"xiangyi/protocol/neighbour"
)

func pressure(person care.ID, systolic protocol.Decimal) exam.Entry {
	return exam.Entry{Person: person, Systolic: systolic, Diastolic: "95", Pulse: "80", Technique: "own-device"}
}

// Granny of the east visits her daughter in the west, and feels unwell.
func TestSomebodyIsTreatedAwayFromHome(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	home := east.Register(lands.Granny)
	east.Station.Do(lands.Doctor, "exam.enter", pressure(home, "162"))
	east.Settle()

	here := west.Register(lands.Granny)
	a := west.Asks(away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByCard})
	if a.Person != here || a.Leave.How != away.ByCard || a.Doctor != "区村医" || a.Place != "示例西县青石村卫生站" {
		t.Errorf("asked as %+v", a)
	}
	state := func() string {
		t.Helper()
		return caretest.Show[away.AskPage](west.Station, lands.Doctor, "away.asking", nil).Asks.Rows[0].Cells[4].Mark.Text
	}
	if got := state(); !strings.Contains(got, "网络恢复后自动发送至对方县") {
		t.Errorf("before it leaves: %q", got)
	}
	west.County.Do(lands.Host, away.Hear, away.Heard{Ask: a.Ask, Code: away.NoAnswer})
	west.Settle()
	if got := state(); !strings.Contains(got, "没有应答") {
		t.Errorf("while nobody answers: %q", got)
	}
	west.County.Do(lands.Host, away.Hear, away.Heard{Ask: a.Ask, Letter: east.Answers(west, west.Writes("east", away.AboutAsk, &a.Question))})
	west.Settle()
	if got := state(); got != "已经取到" {
		t.Errorf("when it came: %q", got)
	}
	page := caretest.Show[away.AnswerPage](west.Station, lands.Doctor, "away.answer", away.Which{Ask: a.Ask})
	if page.Who.Rows[0].Value != lands.Granny.Name || len(page.Told) != 1 || page.Told[0].Table.Rows[0].Cells[1].Text != "162 mmHg" || page.Told[0].Where != "示例东县青石村卫生站" {
		t.Errorf("the doctor reads %+v", page)
	}
	looks := caretest.Show[identity.Looks](east.Station, protocol.Actor{ID: home, Role: care.Resident, Method: care.ByCard, Assurance: 2}, "identity.my-looks", nil)
	if len(looks.Table.Rows) != 1 || !strings.Contains(looks.Table.Rows[0].Cells[1].Text+looks.Table.Rows[0].Cells[1].Note, "示例西县") || looks.Table.Rows[0].Cells[2].Text != "头晕" {
		t.Errorf("at home she reads who looked: %+v", looks.Table.Rows)
	}
	goesHome(t, east, west, &a)

	east.Advance(25 * time.Hour)
	west.Advance(25 * time.Hour)
	west.Chores()
	west.Station.ShowRefused("not-here", lands.Doctor, "away.answer", away.Which{Ask: a.Ask})
	if got := state(); got != "时间到了，已经清除" {
		t.Errorf("the day after: %q", got)
	}
	if left := lands.Read[away.Answer](west.County, away.AnswerKind.Ref(a.Ask)); left.Name != "" || len(left.Told) > 0 {
		t.Errorf("the county still has %+v", left)
	}
}

// goesHome measures in the west, and reads it in the east.
func goesHome(t *testing.T, east, west *lands.Land, a *away.Ask) {
	t.Helper()
	west.Station.Do(lands.Doctor, "exam.enter", pressure(a.Person, "185"))
	west.Station.Do(lands.Doctor, "away.note", away.Noting{Ask: a.Ask, Note: "已加用降压药，请三天后复查"})
	west.Settle()
	if west.Chores(); west.Has(away.VisitKind.Ref(a.Ask)) {
		t.Error("it is written home while she is still there")
	}
	east.Advance(5 * time.Minute)
	west.Advance(5 * time.Minute)
	west.Chores()
	sent := lands.Read[away.Visit](west.County, away.VisitKind.Ref(a.Ask))
	for range 2 { // the receipt was lost
		east.County.Do(lands.Host, away.Come, away.Post{Letter: west.Writes("east", away.AboutVisit, &sent)})
	}
	east.Settle()
	o := lands.Read[care.Outside](east.County, protocol.Ref{Kind: care.KindOutside, ID: away.OutsideID("west", a.Ask)})
	page := caretest.Show[away.VisitsPage](east.Station, lands.Doctor, "away.person", care.AboutPerson{Person: o.Person})
	if len(page.Visits) != 1 || page.Visits[0].Words != "已加用降压药，请三天后复查" || len(page.Visits[0].Told) != 1 || page.Visits[0].Told[0].Table.Rows[0].Cells[1].Text != "185 mmHg" {
		t.Errorf("the village doctor reads %+v", page.Visits)
	}
	mine := caretest.Show[away.VisitsPage](east.Station, protocol.Actor{ID: o.Person, Role: care.Resident, Method: care.ByCard, Assurance: 2}, "away.mine", nil)
	if len(mine.Visits) != 1 {
		t.Errorf("she reads %+v", mine.Visits)
	}
}

// A station without a line sends what it found a day late, and the county's clock skips minutes.
func TestWhatComesLateGoesHomeWithinTwoHours(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	east.Register(lands.Granny)
	west.Register(lands.Granny)
	a := west.Asks(away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByCard})
	west.County.Do(lands.Host, away.Hear, away.Heard{Ask: a.Ask, Letter: east.Answers(west, west.Writes("east", away.AboutAsk, &a.Question))})
	west.Settle()
	west.Station.Cut()
	west.Station.Do(lands.Doctor, "exam.enter", pressure(a.Person, "185"))
	west.Advance(26*time.Hour + 7*time.Minute)
	west.Chores()
	west.Station.Restore()
	west.Settle()
	if west.Has(away.VisitKind.Ref(a.Ask)) {
		t.Fatal("it was written home before it came")
	}
	for range 2 {
		west.Advance(59 * time.Minute)
		west.Chores()
	}
	if !west.Has(away.VisitKind.Ref(a.Ask)) {
		t.Error("what came late was never written home")
	}
}

// An agreement that ended keeps questions back at both ends, but for somebody who cannot be asked.
func TestWithoutAnAgreementOnlyEmergenciesAreAnswered(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	east.Register(lands.Granny)
	a := west.Asks(away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByWord})
	east.County.Do(protocol.Actor{ID: "q01", Role: care.Supervisor}, "privacy.end", map[string]any{"use": care.NeighbourPartner("west"), "words": "对方已经删除"})
	if r := east.County.Refused(away.NoPaper, lands.Host, away.Judge, away.Post{Letter: west.Writes("east", away.AboutAsk, &a.Question)}); !strings.Contains(r.Words, "合作协议") {
		t.Errorf("the other doctor reads %q", r.Words)
	}
	if page := caretest.Show[away.NeighboursPage](east.County, lands.Security, "away.neighbours", nil); page.Table.Rows[0].Cells[3].Mark.Text != "已暂停" {
		t.Errorf("the page says %+v", page.Table.Rows)
	}
	a.Question.Leave.How, a.Question.Leave.Words = away.ByEmergency, "昏倒在路边"
	east.County.Do(lands.Host, away.Judge, away.Post{Letter: west.Writes("east", away.AboutAsk, &a.Question)})
}

func TestADoctorIsToldWhatIsMissingInAQuestion(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	good := away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByWord}
	west.Station.Refused("no-neighbour", lands.Doctor, "away.ask", good)
	west.Meets(east)
	for code, spoil := range map[protocol.Code]func(*away.Asking){
		"county-missing": func(in *away.Asking) { in.County = "" },
		"reason-missing": func(in *away.Asking) { in.Why = " " },
		"leave-missing":  func(in *away.Asking) { in.Leave = "" },
		"words-missing":  func(in *away.Asking) { in.Leave = away.ByEmergency },
		"id-form":        func(in *away.Asking) { in.Number = "990101195003071021" },
		"document-form":  func(in *away.Asking) { in.Type, in.Number = "03", "E 12/3" },
		"not-signed-in":  func(in *away.Asking) { in.Leave = away.ByCard },
	} {
		in := good
		spoil(&in)
		if r := west.Station.Refused(code, lands.Doctor, "away.ask", in); r.Words == "" {
			t.Errorf("%s has no words", code)
		}
	}
	stranger := lands.Doctor
	stranger.ID = "vd99"
	west.Station.Refused("no-account", stranger, "away.ask", good)
}

func TestARelativesCardIsNotThePatientsConsent(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.Meets(east)
	granny := west.Register(lands.Granny)
	west.Plant(func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.SignInKind, protocol.Draft{Ref: care.SignInKind.Ref(granny), Subject: granny}, &care.SignIn{Holder: granny, Role: care.Resident, Method: care.ByCard, By: "son", At: tx.Now()})
		return err
	})
	west.Settle()
	in := away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByCard}
	west.Station.Refused("not-signed-in", lands.Doctor, "away.ask", in)
}

func TestAnOfficeFindsItsQuestionAmongThoseOfTheStations(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.Meets(east)
	in := away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByWord}
	west.County.Do(lands.Doctor, "away.ask", in)
	for range 60 {
		west.Advance(time.Minute)
		west.Station.Do(lands.Doctor, "away.ask", in)
	}
	west.Settle()
	if n := len(caretest.Show[away.AskPage](west.County, lands.Doctor, "away.asking", nil).Asks.Rows); n != 1 {
		t.Errorf("%d questions are shown", n)
	}
}

func TestWhatIsAskedIsJudgedAtHome(t *testing.T) {
	east, west, third := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县"), lands.New(t, "third", "示例北县")
	west.Meets(east)
	home := east.Register(lands.Granny)
	ask := func() *away.Ask {
		a := west.Asks(away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByWord})
		return &a
	}
	refused := func(code protocol.Code, letter neighbour.Signed) {
		t.Helper()
		if r := east.County.Refused(code, lands.Host, away.Judge, away.Post{Letter: letter}); r.Words == "" {
			t.Errorf("%s has no words", code)
		}
	}
	a := ask()
	letter := west.Writes("east", away.AboutAsk, &a.Question)
	refused(away.Unknown, letter)
	east.Meets(west)
	east.Meets(third)
	refused(away.Elsewhere, west.Writes("third", away.AboutAsk, &a.Question))
	forged := third.Writes("east", away.AboutAsk, &a.Question)
	forged.Text = []byte(strings.Replace(string(forged.Text), `"third"`, `"west"`, 1))
	refused(away.Forged, forged)
	refused(away.Garbled, west.Writes("east", away.AboutVisit, &a.Question))
	refused(away.Garbled, neighbour.Signed{Text: []byte("{"), Sign: letter.Sign})
	for code, spoil := range map[protocol.Code]func(*away.Question){
		away.NoLeave: func(q *away.Question) { q.Leave = away.Leave{} },
		away.Nobody:  func(q *away.Question) { q.Document.Number = "990101196211201012" },
		away.Stale:   func(q *away.Question) { q.Until = q.Until.Add(48 * time.Hour) },
		away.Garbled: func(q *away.Question) { q.Doctor = strings.Repeat("区", 4000) },
	} {
		q := a.Question
		spoil(&q)
		refused(code, west.Writes("east", away.AboutAsk, &q))
	}
	east.Agrees(home, false)
	refused(away.NoConsent, letter)
	q := a.Question
	q.Leave.How, q.Leave.Words = away.ByEmergency, "昏倒在路边"
	east.County.Do(lands.Host, away.Judge, away.Post{Letter: west.Writes("east", away.AboutAsk, &q)})
	list := caretest.Show[identity.GlassList](east.County, lands.Security, "identity.emergencies", nil)
	if len(list.Open.Rows) != 1 {
		t.Errorf("nobody reviews it: %+v", list.Open.Rows)
	}
	east.Agrees(home, true)

	east.Advance(11 * time.Minute)
	refused(away.Stale, letter) // somebody kept it back
	west.Advance(11 * time.Minute)
	east.County.Do(lands.Security, away.Part, away.Parting{County: "west", Why: "密钥可能泄露"})
	refused(away.Unknown, west.Writes("east", away.AboutAsk, &a.Question))
	code := east.Answers(west, west.Writes("east", away.AboutAsk, &a.Question))
	west.County.Do(lands.Host, away.Hear, away.Heard{Ask: a.Ask, Letter: code})
	west.Settle()
	if got := caretest.Show[away.AskPage](west.Station, lands.Doctor, "away.asking", nil).Asks.Rows[0].Cells[4].Mark.Text; !strings.Contains(got, "介绍信") {
		t.Errorf("the doctor reads %q", got)
	}
}

func TestOnlyTheCountyThatWasAskedIsBelieved(t *testing.T) {
	east, west, third := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县"), lands.New(t, "third", "示例北县")
	west.Meets(east)
	west.Meets(third)
	a := west.Asks(away.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: away.ByWord})
	b := west.Asks(away.Asking{Number: lands.Granny.Number, County: "east", Why: "又头晕", Leave: away.ByWord})
	told := away.Reply{Ask: a.Ask, Name: "别人"}
	for what, letter := range map[string]neighbour.Signed{
		"a third county":       third.Writes("west", away.AboutReply, &told),
		"to another question":  east.Writes("west", away.AboutReply, &away.Reply{Ask: b.Ask, Name: "别人"}),
		"no answer, a visit":   east.Writes("west", away.AboutVisit, &told),
		"nobody's signature":   {Text: third.Writes("west", away.AboutReply, &told).Text},
		"our own letter, back": west.Writes("east", away.AboutReply, &told),
	} {
		t.Log(what)
		west.County.Refused(away.Strange, lands.Host, away.Hear, away.Heard{Ask: a.Ask, Letter: letter})
	}
	if a := lands.Read[away.Ask](west.County, away.AskKind.Ref(a.Ask)); a.State != away.Open {
		t.Errorf("the question is %s", a.State)
	}
}

func TestCountiesKnowEachOtherByWhatPeopleRead(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.County.Refused("own-card", lands.Operator, away.Introduce, away.CardText{Text: west.Text()})
	west.County.Refused("bad-card", lands.Operator, away.Introduce, away.CardText{Text: east.Text()[:200]})
	west.County.Refused("no-neighbour", lands.Security, away.Trust, away.Compared{County: "east", Read: east.Card.Fingerprint()})
	west.County.Refused("role", lands.Security, away.Introduce, away.CardText{Text: east.Text()})
	west.County.Do(lands.Operator, away.Introduce, away.CardText{Text: east.Text()})
	west.County.Refused("role", lands.Operator, away.Trust, away.Compared{County: "east", Read: east.Card.Fingerprint()})
	west.County.Refused("other-fingerprint", lands.Security, away.Trust, away.Compared{County: "east", Read: west.Card.Fingerprint()})
	heard := strings.ToLower(strings.ReplaceAll(east.Card.Fingerprint(), "-", " "))
	west.County.Do(lands.Security, away.Trust, away.Compared{County: "east", Read: heard})
	west.County.Refused("already-known", lands.Operator, away.Introduce, away.CardText{Text: east.Text()})

	east.Card.Doors = []string{"n9.east.example:7700"} // another card: it is compared again
	west.County.Do(lands.Operator, away.Introduce, away.CardText{Text: east.Text()})
	if n := lands.Read[away.Neighbour](west.County, away.NeighbourRef("east")); n.Standing != away.Introduced {
		t.Errorf("a changed card is %s", n.Standing)
	}
}
