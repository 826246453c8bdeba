package tables

import (
	"context"
	"errors"
	"io"
	"iter"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Audit writes the audit log. It reads only the envelopes, so the Changes need no values.
func Audit(
	ctx context.Context, changes iter.Seq2[protocol.Change, error], create func(name string) (io.WriteCloser, error),
) (Table, error) {
	f, err := createCSV(auditLog.describe(), create)
	if err != nil {
		return Table{}, err
	}
	err = addChanges(ctx, f, changes)
	_, closeErr := f.close()
	return f.Table, errors.Join(err, closeErr)
}

func addChanges(ctx context.Context, f *csvFile, changes iter.Seq2[protocol.Change, error]) error {
	for c, err := range changes {
		if err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := f.add(encodeRecord(auditLog.cells(&c))); err != nil {
			return err
		}
	}
	return nil
}

var outcomes = map[protocol.Outcome]string{protocol.Done: "done", protocol.Refused: "refused", protocol.Seen: "viewed"}

var auditLog = table[protocol.Change]{
	name:    "audit_log",
	key:     "change_id",
	meaning: "One row for each action, each refusal and each view of personal data.",
	cells: func(c *protocol.Change) []cell {
		protected := slices.ContainsFunc(c.Writes, func(w protocol.Write) bool {
			return care.Protected(&protocol.Head{Write: w})
		})
		return []cell{
			text("change_id", c.Position.String(), "Its position in its site's journal."),
			instant("logged_at", c.HLC.Time(), "The journal's time, which stays ahead after a fast clock is corrected."),
			day(c.HLC.Time()),
			siteCell(c.Site),
			text("actor_id", c.Actor.ID, "A member of staff, a resident record or a part of the system."),
			text("role", c.Actor.Role, "In which capacity they acted."),
			text("sign_in_method", c.Actor.Method, "How they were recognised."),
			text("terminal", c.Actor.Terminal, "The kiosk, desk, portal or device."),
			text("on_behalf_of", c.Actor.For, "The resident record for which a guardian or proxy acted."),
			text("action", c.Action, "The name of the action or view."),
			text("outcome", outcomes[c.Outcome], "done, refused or viewed."),
			text("refusal", c.Code, "Why it was refused."),
			text("purpose", c.Purpose, "Why personal data was used."),
			text("consent_id", c.Consent, "The consent on which it rested."),
			text("resident_record_id", c.Subject, "Whose data it was. Join resident_records for the person."),
			integer("records_viewed", int(c.Count), "How many records a view showed.").known(c.Outcome == protocol.Seen),
			integer("records_written", len(c.Writes), "How many records it wrote."),
			text("record_kind", c.About().Kind, "The kind of the first of them."),
			text("record_id", c.About().ID, "Its ID."),
			boolean("protected", protected, "It wrote a specially protected document."),
		}
	},
}
