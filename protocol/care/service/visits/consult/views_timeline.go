package consult

import (
	"cmp"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// TimelineItem is an Entry as one viewer sees it.
type TimelineItem struct {
	Entry
	ID      care.ID
	Author  string // a member of staff, or the relative who wrote for the patient
	Kinship string // zh-CN: what that relative is to the patient
	Mine    bool
	Unread  bool
	Pinned  bool // part of the request, which a county doctor sees above the conversation
	Folded  bool // hidden until a resident asks for the whole record
	Receipt *screen.Mark
	Excerpt *parts.Excerpt
	Absent  string // why the content cannot be shown
	Change  string // its position in the journal, for reviewers
}

func timelineOf(l *care.Look, c *consultation.Case, chart Chart) (out []TimelineItem, err error) {
	entries, readErr := entriesOf(l, c)
	receipts, err := receiptsOf(l, c)
	if err := cmp.Or(readErr, err); err != nil {
		return nil, err
	}
	for _, e := range entries {
		item := TimelineItem{Entry: e.Value, ID: e.Ref.ID, Mine: e.Value.By == l.Actor.ID}
		inRequest := e.Value.By == c.By && e.Head().Position == entries[0].Head().Position
		item.Pinned = inRequest && l.Actor.Role == care.CountyDoctor && !(item.Event && rulesOf(c).StaffOnly)
		if item.Role != care.Resident && item.Role != care.System {
			if item.Author, err = staffName(l, item.By); err != nil {
				return nil, err
			}
		}
		if item.Role == care.Resident {
			if item.Author, item.Kinship, err = relativeOf(l, c, item.By); err != nil {
				return nil, err
			}
		}
		if !item.Event && (item.Mine || l.Actor.Role == care.Supervisor) {
			item.Receipt = receiptMark(l, c, e.Head().Level, item.Role, receipts[item.ID])
		}
		err := care.NeedOpening(l, l.Actor, e.Head())
		if err == nil {
			err = item.resolve(l, c, chart)
		}
		if refusal, ok := protocol.AsRefusal(err); ok {
			item.Text, item.Absent, item.Path = "", refusal.Words, refusal.Next
		} else if err != nil {
			return nil, err
		}
		if item.Path != "" && !l.MayOpen(item.Path) {
			item.Path = ""
		}
		if strings.HasPrefix(item.Path, "/privacy/special/") {
			item.Path += "?back=" + url.QueryEscape(c.Path())
		}
		if l.Actor.Role == care.Supervisor {
			item.Change = e.Head().Position.String()
		} else {
			item.Unread = (item.Absent == "" || item.Absent == withdrawnRecord) && isUnread(c, &item.Entry, l.Actor, receipts[item.ID])
		}
		out = append(out, item)
	}
	return out, nil
}

const withdrawnRecord = "这份资料已作废或正在更正"

// resolve looks up the entry's file or attached record.
func (item *TimelineItem) resolve(l *care.Look, c *consultation.Case, chart Chart) (err error) {
	if item.Media != "" {
		_, held, err := fileOf(l, c, l.Actor, chart, &item.Entry)
		if !held && l.Site() == protocol.County {
			item.Absent = "照片或录音还在从卫生站上传"
		}
		if !held && item.Receipt != nil {
			item.Receipt = &notSentYet
		}
		return err
	}
	if !attachable(item.About.Kind) {
		return nil
	}
	switch item.Excerpt, err = ownExcerpt(l, c, chart, item.About); {
	case item.Excerpt == nil:
		item.Absent = withdrawnRecord
	case l.Actor.Role == care.Resident:
		item.Path = item.Excerpt.Path
	default:
		item.Path = item.Excerpt.StaffPath
	}
	return err
}

var notSentYet = screen.Mark{Kind: screen.Calm, Text: "已存在本站，还没送到"}

// receiptMark counts a message as read only by the side that it is for, not by an assisting village doctor.
func receiptMark(r protocol.Reader, c *consultation.Case, level protocol.Level, from care.Role, receipts []*Receipt) *screen.Mark {
	for _, receipt := range receipts {
		switch {
		case receipt.Role == care.System:
		case rulesOf(c).StaffOnly, from == care.CountyDoctor && receipt.Role == care.Resident:
			return &screen.Mark{Kind: screen.Good, Text: "对方已读", Icon: "check-check"}
		case from != care.CountyDoctor && receipt.Role == care.CountyDoctor:
			return &screen.Mark{Kind: screen.Good, Text: "医生已读", Icon: "check-check"}
		}
		if receipt.Role == care.System {
			level = protocol.HeldBy
		}
	}
	if level == protocol.SavedHere && r.Site() != protocol.County {
		return &notSentYet
	}
	if c.State == consultation.Unpaid { // no doctor can read it yet, as the case's status says
		return nil
	}
	if from == care.CountyDoctor {
		return &screen.Mark{Kind: screen.Info, Text: "对方未读", Icon: "check"}
	}
	return &screen.Mark{Kind: screen.Info, Text: "县里已收到，未读", Icon: "check"}
}

func staffName(r protocol.Reader, id care.ID) (string, error) {
	if id == "" {
		return "", nil
	}
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	return cmp.Or(s.Name, string(id)), err
}

type fileInput struct {
	Entry care.ID `json:"entry"`
}

func fileView(chart Chart) care.View {
	return care.Show(careView("consult.file", care.Everywhere, readers), func(l *care.Look, in fileInput) (blob care.Blob, err error) {
		e, err := care.ReadOrNone(l, EntryKind, in.Entry)
		if err != nil {
			return blob, err
		}
		c, err := viewCase(l, e.Case)
		if err != nil {
			return blob, err
		}
		blob, _, err = fileOf(l, c, l.Actor, chart, &e)
		return blob, err
	})
}
