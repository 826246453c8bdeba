package consult

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// Receipt says that a participant had some messages on screen or, from the system, that they reached the county.
// It names them, because one written offline can arrive after later ones were read.
type Receipt struct {
	Case    care.ID       `json:"case"`
	By      care.ID       `json:"by"`
	Role    care.Role     `json:"role"`
	Entries []care.ID     `json:"entries"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	ReceiptKind = care.Declare[Receipt](KindReceipt, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	ReceiptsByCase = ReceiptKind.Index(protocol.Index{Name: "case", Fields: []string{"case"}, Time: "at"})
)

type readInput struct {
	Case    care.ID   `json:"case"`
	Entries []care.ID `json:"entries"`
}

func readAction() care.Action {
	a := careAction("consult.read", "问诊消息已读", care.Everywhere, participants)
	return care.Do(a, func(d *care.Deed, in readInput) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		unread, err := unreadOf(d, c, d.Actor)
		if err != nil {
			return err
		}
		var read []care.ID
		for i := range unread {
			if id := unread[i].Ref.ID; slices.Contains(in.Entries, id) {
				read = append(read, id)
			}
		}
		if len(read) == 0 {
			return nil
		}
		return acknowledgeEntries(d, c, read)
	})
}

// receiptsOf gives each entry's read receipts.
func receiptsOf(r protocol.Reader, c *consultation.Case) (map[care.ID][]*Receipt, error) {
	found, err := care.All(r, ReceiptKind, ReceiptsByCase.For(c.ID))
	out := map[care.ID][]*Receipt{}
	for i := range found {
		for _, id := range found[i].Value.Entries {
			out[id] = append(out[id], &found[i].Value)
		}
	}
	return out, err
}

// isUnread counts messages and, for a resident, the event with which a doctor's advice arrives. A renewal's result is
// its prescription, which has a reminder of its own.
func isUnread(c *consultation.Case, e *Entry, who care.Actor, receipts []*Receipt) bool {
	advice := e.Label == outcomes[consultation.Completed].label && who.Role == care.Resident && (c.Type == consultation.Question || c.Type == consultation.Interpretation)
	return (!e.Event || advice) && e.By != who.ID && !slices.ContainsFunc(receipts, func(r *Receipt) bool { return r.By == who.ID })
}

// unreadOf lists the messages of others that somebody has not read, less the files that they cannot open as a delegate.
func unreadOf(r protocol.Reader, c *consultation.Case, who care.Actor) (out []care.Found[Entry], _ error) {
	entries, err := entriesOf(r, c)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return isUnread(c, &e.Value, who, nil) }) {
		return nil, nil
	}
	receipts, err := receiptsOf(r, c)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		private, err := e.Value.privateFile(r, who)
		if err != nil {
			return nil, err
		}
		if !private && isUnread(c, &e.Value, who, receipts[e.Ref.ID]) {
			out = append(out, e)
		}
	}
	return out, nil
}

func acknowledgeEntries(d *care.Deed, c *consultation.Case, entries []care.ID) error {
	draft := protocol.Draft{Ref: ReceiptKind.Ref(d.NewID()), Subject: c.Person}
	receipt := Receipt{Case: c.ID, By: d.Actor.ID, Role: d.Actor.Role, Entries: entries, At: d.Now()}
	_, err := care.Write(d, ReceiptKind, draft, &receipt)
	return err
}

// followEntries has the county acknowledge stations' messages, which updates the sender's open page.
func followEntries(r protocol.Reader, change protocol.Change) ([]care.Request, error) {
	var in readInput
	for i := range change.Writes {
		if ref := change.Writes[i].Ref; ref.Kind == KindEntry && change.Site != protocol.County {
			e, err := care.ReadOrNone(r, EntryKind, ref.ID)
			if err != nil {
				return nil, err
			}
			if !e.Event {
				in.Case, in.Entries = e.Case, append(in.Entries, ref.ID)
			}
		}
	}
	if in.Case == "" {
		return nil, nil
	}
	raw, err := protocol.Encode(in)
	return []care.Request{{Actor: care.Machine("consult"), Name: "consult.deliver", Input: raw}}, err
}

func lateTask(entry care.ID) care.ID { return "consult-late-" + entry }

// deliverAction also tells the doctor of a message that was written offline and arrived after they closed the case.
func deliverAction() care.Action {
	return care.Do(careAction("consult.deliver", "问诊消息已送达", care.InCounty, system), func(d *care.Deed, in readInput) error {
		c, err := Load(d, in.Case)
		if err != nil || len(in.Entries) == 0 {
			return err
		}
		if err := acknowledgeEntries(d, c, in.Entries); err != nil || c.Outcome != consultation.Completed {
			return err
		}
		return care.Task{
			Reason: "consult-late", For: care.CountyDoctor, Site: protocol.County, About: consultation.CaseKind.Ref(c.ID),
			Words: "问诊结束后又收到留言，请接诊医生查看。", Path: c.Path(), Staff: c.Doctor, Organisation: c.Organisation,
		}.Open(d, lateTask(in.Entries[0]))
	})
}
