package delivery

import (
	"cmp"
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/seal"
)

// ErrNoUnmerge is a connector's answer to an undone merge, for which the standards have no message. A task takes the
// delivery's place. While it is open, the receiver holds no document of the record that left, since it would file
// them under the other person.
var ErrNoUnmerge = protocol.Refuse("no-unmerge", "两份档案已拆分，但平台没有拆分接口。请联系平台人工拆分")

const withheldMerged parts.Withholding = "merged"

var separationTask = care.TaskType{
	Reason:       "platform-separation",
	Label:        "请平台拆分档案",
	For:          []care.Role{care.Operator},
	ClosedByHand: true,
	OpenWhile:    care.TaskRule{Reads: []protocol.Kind{care.KindSame}, Result: separationResult},
}

// separationResult ends the task if the same two records are linked again.
func separationResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	link, _, err := care.Read(r, care.SameKind, t.About.ID)
	if err != nil {
		return "", err
	}
	if link.On && strings.HasSuffix(t.Subject, patientIDs(&link)) {
		return "ended", nil
	}
	return "", nil
}

// patientIDs names two records as a receiver knows them.
func patientIDs(link *care.Same) string { return fmt.Sprintf(" · %s / %s", link.Person, link.Other) }

func separationPrefix(to string) string {
	return "separation-" + seal.Sum([]byte(to)).String()[:8] + "-"
}

// separationIDs gives a task ID for each merge of a record that a receiver may have applied, oldest first.
func separationIDs(r protocol.Reader, to string, other care.ID) (ids []care.ID, _ error) {
	receipts, err := care.Deliveries(r, care.SameKind.Ref(other))
	if err != nil {
		return nil, err
	}
	sorting.SortStableFunc(receipts, func(a, b care.Delivery) int { return a.At.Compare(b.At) })
	for _, d := range receipts {
		if d.To == to && (d.Tries > 0 || d.State == care.DeliveryAcknowledged) {
			ids = append(ids, care.ID(separationPrefix(to)+seal.Sum([]byte(d.Source)).String()[:24]))
		}
	}
	return ids, nil
}

// askForSeparation opens the task for the last merge that the receiver was sent, unless that has had one.
func askForSeparation(d *care.Deed, in Mark) error {
	ids, err := separationIDs(d, in.To, in.About.ID)
	if err != nil {
		return err
	}
	if len(ids) == 0 {
		return nil
	}
	link, _, err := care.Read(d, care.SameKind, in.About.ID)
	if err != nil {
		return err
	}
	joined, err := care.ReadOrNone(d, JoinedKind, joinedRef.ID)
	if err != nil {
		return err
	}
	return separationTask.Open(d, ids[len(ids)-1], care.Task{
		Site:    d.Site(),
		About:   in.About,
		Subject: cmp.Or(joined.Titles[care.ID(in.To)], in.To) + patientIDs(&link),
		Words:   "合并错的两份档案已拆分。请联系平台拆分这两个患者编号，并核对两人的登记信息。平台拆分后再标记办结，撤回的文档会自动重发",
	})
}

// Separated is the record that left a merge, if a write opens or closes a receiver's task to separate it.
func Separated(w *protocol.Write, to string) care.ID {
	if w.Ref.Kind != care.KindTask || !strings.HasPrefix(string(w.Ref.ID), separationPrefix(to)) {
		return ""
	}
	return care.DecodeOrZero[care.Task](w.Value).About.ID
}

// stillMerged reports whether a receiver has yet to separate one of a person's records from somebody else.
func stillMerged(r protocol.Reader, to string, person care.ID) (bool, error) {
	linked, err := care.Names(r, person)
	if err != nil {
		return false, err
	}
	for _, record := range linked {
		link, err := care.ReadOrNone(r, care.SameKind, record)
		if err != nil {
			return false, err
		}
		if link.Other == "" { // never merged, like most
			continue
		}
		ids, err := separationIDs(r, to, record)
		if err != nil {
			return false, err
		}
		for _, id := range ids {
			t, err := care.ReadOrNone(r, care.TaskKind, id)
			if err != nil {
				return false, err
			}
			if t.State == "open" {
				return true, nil
			}
		}
	}
	return false, nil
}

// applySeparation turns the document into a withdrawal while the receiver would file it under somebody else. One that
// is blocked and never went out keeps its reason, so that its release is noticed.
func (c *Comparison) applySeparation(r protocol.Reader, to string) error {
	if c.Withdrawn || c.Blocked != "" && len(c.Copies) == 0 {
		return nil
	}
	merged, err := stillMerged(r, to, c.Head.Subject)
	if err != nil {
		return err
	}
	if merged {
		c.Withhold(withheldMerged, parts.NotShared)
		c.Digest, c.Blocked = care.DigestWithdrawn, ""
	}
	return nil
}
