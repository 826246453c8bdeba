package privacy_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

type fields = map[string]any

func askForCopy(s *caretest.Site, who protocol.Actor) {
	s.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.GiveCopy, Words: "转到外地看病"})
}

func hasPart(c *privacy.Copy, kind protocol.Kind) bool {
	return slices.ContainsFunc(c.Parts, func(p privacy.Part) bool { return p.Kind == kind })
}

func TestStaffCopyNeedsARequestAndOmitsPrivateRecords(t *testing.T) {
	w, v01, who := village(t)
	her := care.AboutPerson{Person: who.ID}
	photo := care.Blob{Ref: strings.Repeat("ab", 32), Type: "image/jpeg", Size: 1}
	v01.Do(who, "safety.complain", fields{"title": "态度不好", "words": "投诉标记", "photo": photo})
	for kind, record := range map[protocol.Kind]fields{
		"advice-inquiry": {"text": "提问标记"},
		"visit-comment":  {"words": "评价标记"},
		"lecture-post":   {"text": "留言标记"},
	} {
		v01.Seed(protocol.Ref{Kind: kind, ID: "seeded"}, who.ID, &record)
	}
	refused := func(code protocol.Code) {
		t.Helper()
		for _, view := range []protocol.ActionName{privacy.FileView, privacy.PaperView} {
			v01.ShowRefused(code, doctor, view, her)
		}
		if page := caretest.Show[privacy.CopyPage](v01, doctor, "privacy.copy", her); page.File != "" || len(page.Table.Rows) > 0 {
			t.Errorf("the page offers %q and counts %d kinds", page.File, len(page.Table.Rows))
		}
	}
	refused("copy-not-requested")
	v01.Refused("copy-not-requested", doctor, "privacy.make-copy", her)

	askForCopy(v01, who)
	refused("copy-not-requested")
	v01.Do(doctor, "privacy.make-copy", her)
	v01.Refused("copy-not-requested", doctor, "privacy.make-copy", her)
	colleague := doctor
	colleague.ID = "vd09"
	v01.ShowRefused("copy-not-requested", colleague, privacy.FileView, her)

	made, text := copyOf(t, v01, doctor, who.ID)
	own, ownText := copyOf(t, v01, who, who.ID)
	for _, private := range []string{"投诉标记", "提问标记", "评价标记", "留言标记", photo.Ref} {
		if strings.Contains(text, private) || !strings.Contains(ownText, private) {
			t.Errorf("%s must be in her own copy and not in the doctor's", private)
		}
	}
	if !hasPart(&made, "observation") || len(made.Files) != 0 || len(own.Files) != 1 {
		t.Errorf("the doctor's copy has %d parts and %d files, hers %d files", len(made.Parts), len(made.Files), len(own.Files))
	}
	looks := caretest.Show[identity.Looks](v01, who, "identity.my-looks", nil).Table.Rows
	if len(looks) != 1 || !strings.Contains(looks[0].Cells[2].Text, "副本") {
		t.Errorf("she sees %+v", looks)
	}
	w.Advance(31 * time.Minute)
	refused("copy-not-requested")
}

func TestOnlyTheResidentCopiesAfterWithdrawalOrClosure(t *testing.T) {
	for action, in := range map[protocol.ActionName]fields{
		"identity.withdraw": {"purpose": care.ConsentHealth},
		"privacy.leave":     {"sure": true},
	} {
		w, v01, who := village(t)
		her := care.AboutPerson{Person: who.ID}
		askForCopy(v01, who)
		v01.Do(doctor, "privacy.make-copy", her)
		in["person"] = who.ID
		v01.Do(who, action, in)
		w.Settle()
		for _, s := range []*caretest.Site{v01, w.County()} {
			raw, _ := protocol.Encode(her)
			_, err := s.Engine.Show(t.Context(), care.Request{Actor: doctor, Name: privacy.FileView, Input: raw})
			if _, refused := protocol.AsRefusal(err); !refused {
				t.Errorf("after %s the doctor's download gives %v", action, err)
			}
		}
		if page := caretest.Show[privacy.CopyPage](v01, doctor, "privacy.copy", her); page.File != "" || len(page.Asks) == 0 {
			t.Errorf("after %s the desk offers %q and %d requests", action, page.File, len(page.Asks))
		}
		if c, _ := copyOf(t, v01, who, who.ID); !hasPart(&c, "observation") {
			t.Errorf("after %s her own copy lacks her readings", action)
		}
	}
}

func TestCopyMasksACodeThatAReleaseStored(t *testing.T) {
	_, v01, who := village(t)
	v01.Seed(protocol.Ref{Kind: care.KindNotice, ID: "old.code-1"}, who.ID,
		&care.Notice{Person: who.ID, Text: "登录验证码 480213，5 分钟内有效，只用于在手机上登录。"})
	if _, text := copyOf(t, v01, who, who.ID); strings.Contains(text, "480213") || !strings.Contains(text, care.CodeMask) {
		t.Error("the file holds the code, or lacks the notice")
	}
	for _, part := range caretest.Show[privacy.Paper](v01, who, privacy.PaperView, nil).Parts {
		if slices.ContainsFunc(part.Lines, func(line [2]string) bool { return strings.Contains(line[1], "480213") }) {
			t.Error("the PDF holds the code")
		}
	}
}

func TestCopyAndDestructionReachRecordsWithoutASubject(t *testing.T) {
	w, _, who := village(t)
	county, connector := w.County(), care.Machine("connect")
	if err := identity.LinkWeChat(t.Context(), county.Engine, "openid-1", who.ID); err != nil {
		t.Fatal(err)
	}
	for id, person := range map[care.ID]care.ID{"m-hers": who.ID, "m-other": "p-other"} {
		county.Do(connector, delivery.StoreContent, delivery.ChunkInput{ID: id, N: 1, Data: []byte("OBX")})
		county.Do(connector, delivery.LogMessage, delivery.LogInput{
			ID:      id,
			Message: delivery.Message{System: "hospital", Direction: delivery.Inbound, Outcome: delivery.Refused, Kept: 3},
			First:   delivery.Content{Data: []byte("PID"), Person: person},
		})
	}
	c, text := copyOf(t, county, who, who.ID)
	if !hasPart(&c, identity.KindPhoneLink) || !strings.Contains(text, "m-hers") || strings.Contains(text, "m-other") {
		t.Errorf("the copy lacks her link or message, or has another's: %s", text)
	}
	if len(c.Omitted) != 2 || !strings.Contains(c.Omitted[0], "原文") || !strings.Contains(c.Omitted[1], "草稿") {
		t.Errorf("the copy says that it omits %q", c.Omitted)
	}

	w.At(time.Date(2050, 1, 8, 8, 0, 0, 0, care.Zone))
	id := county.Do(supervisor, "privacy.propose", privacy.Naming{Person: who.ID}).About.ID
	county.Do(guard, "privacy.destroy", privacy.Approval{Destruction: id})
	w.Chores()
	w.Chores()
	county.Look(func(r protocol.Reader) error {
		for ref, want := range map[protocol.Ref]bool{
			{Kind: identity.KindPhoneLink, ID: r.PersonID("wechat", "openid-1")}: false,
			{Kind: delivery.KindContent, ID: "m-hers.0"}:                         false,
			{Kind: delivery.KindContent, ID: "m-hers.1"}:                         false,
			delivery.MessageKind.Ref("m-hers"):                                   false,
			care.ResidentKind.Ref(who.ID):                                        false,
			delivery.MessageKind.Ref("m-other"):                                  true,
		} {
			if there, err := care.Exists(r, ref); there != want || err != nil {
				t.Errorf("%s exists: %t, want %t (%v)", ref, there, want, err)
			}
		}
		return nil
	})
}

func TestClosureRemovesPublicComments(t *testing.T) {
	w, v01, who := village(t)
	county := w.County()
	county.Seed(protocol.Ref{Kind: "lecture-post", ID: "c1"}, who.ID,
		&fields{"person": who.ID, "lecture": "l1", "text": "讲得好", "public": true, "state": "published", "at": w.Now()})
	county.Seed(protocol.Ref{Kind: "lecture-comment", ID: "c1"}, "", &fields{"lecture": "l1", "text": "讲得好", "state": "published"})
	v01.Do(who, "privacy.leave", privacy.Leaving{Person: who.ID, Sure: true})
	w.Settle()
	county.Look(func(r protocol.Reader) error {
		comment, _, err := care.Read(r, care.As[fields]("lecture-comment"), "c1")
		if comment["state"] != "withdrawn" || comment["text"] != "" {
			t.Errorf("the comment is %v", comment)
		}
		return err
	})
}

func TestAccessLogMarksRefusalsInPlainWords(t *testing.T) {
	w, v01, who := village(t)
	day := audit.Day{Person: who.ID, On: w.Now()}
	for _, action := range []protocol.ActionName{privacy.PaperView, "report.file", "exam.removed", "gone.view"} {
		day.Entries = append(day.Entries, audit.Entry{Actor: doctor.ID, Action: action, How: "seen"})
	}
	day.Entries[0].How = "refused"
	v01.Seed(protocol.Ref{Kind: audit.KindDay, ID: "seeded"}, who.ID, &day)
	rows := caretest.Show[audit.DaysPage](v01, who, "audit.mine", nil).Days[0].Table.Rows
	for i, want := range []string{"我的信息副本", "报告文件", vitalsigns.Service().Title, "其他资料"} {
		if cell := rows[i].Cells[2]; cell.Text != want || (cell.Mark != nil) != (i == 0) {
			t.Errorf("row %d is %q with mark %v, want %q", i, cell.Text, cell.Mark, want)
		}
	}
}

func TestCopyOmitsARecordThatIsNowSomebodyElses(t *testing.T) {
	_, v01, who := village(t)
	moved, kept := protocol.Ref{Kind: "advice-inquiry", ID: "moved"}, protocol.Ref{Kind: "advice-inquiry", ID: "kept"}
	v01.Seed(kept, who.ID, &fields{"text": "本人标记"})
	v01.Seed(moved, who.ID, &fields{"text": "原先标记"})
	v01.Seed(moved, "neighbour", &fields{"text": "邻居标记"})
	data := string(caretest.Show[care.File](v01, who, privacy.FileView, nil).Data)
	if !strings.Contains(data, "本人标记") || strings.Contains(data, "邻居标记") {
		t.Errorf("the copy holds %s", data)
	}
}

func TestHostsLearnOfAnErasure(t *testing.T) {
	w, v01, who := village(t)
	erased := func(s *caretest.Site) bool {
		return !caretest.Show[time.Time](s, care.Machine("drafts"), care.ErasedView, care.AboutPerson{Person: who.ID}).IsZero()
	}
	v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Erase, Words: "请删掉住址"})
	if erased(v01) {
		t.Error("a request erases before it is granted")
	}
	v01.Do(who, "privacy.leave", privacy.Leaving{Person: who.ID, Sure: true})
	if w.Settle(); !erased(v01) || !erased(w.County()) {
		t.Error("the closure is not known at both sites")
	}
}
