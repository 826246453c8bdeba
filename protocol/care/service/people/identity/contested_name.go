package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// despiteContestedName is the whole list, for every service.
var despiteContestedName = care.DespiteContestedName{
	// Settling who the patient is, and declaring an emergency.
	"identity.check-card", "identity.lookup", "identity.register", "identity.break-glass",

	// Withdrawing or moving what was entered. A specially protected record has to be opened first.
	"correction.withdraw", "exam.entered-in-error", "exam.move", "followup.void", "media.entered-in-error",
	"record.discard-draft", "privacy.open-special",

	// Cancelling and refunding. payment.tender refuses to collect.
	"appointment.cancel", "consult.cancel", "consult.withdraw-invitation", "order.cancel",
	"prescription.cancel", "prescription.take-back", "prescription.return-sale", "payment.tender", "payment.return-cash",
	"printing.cancel",

	// The station's queue, kiosk and devices. Serving the next patient ends this one's turn, whose readings are held.
	"visit.call", "visit.call-next", "visit.release", "identity.close-kiosk", "exam.start", "exam.stop",

	// Answering an alarm or a task.
	"today.take", "today.give-back", "today.close", "today.decide", "alarm.rate", "advice.reply",
	"appointment.clear-alarm", "consult.alarm-handled", "exam.attend", "followup.resolve", "order.follow-up",
	"prescription.contacted", "report.handle", "triage.outcome", "triage.review",
}

// reportContestedName tells a station that it registered another name under a resident's number. See
// care.ContestedName.
func reportContestedName(d *care.Deed, v *care.IdentityRevision, station protocol.Site) error {
	if len(v.Parents) > 0 {
		return nil
	}
	_, typed, err := decodeBoth[care.Person](v)
	if err != nil {
		return err
	}
	holder, err := care.PersonOf(d, v.Subject)
	if err != nil {
		return err
	}
	sameName := care.FoldName(typed.Name) == care.FoldName(holder.Name)
	if sameName || typed.SeenOnCard() || holder.Home == station {
		return nil
	}
	return wrongNumberTask.Open(d, "number-"+eventID(v.Position, v.HLC, string(v.Subject)), care.Task{
		Site:    station,
		About:   care.ResidentKind.Ref(v.Subject),
		Person:  v.Subject,
		Subject: typed.Name,
		Words:   "本站登记的姓名与证件号不符，这个号码是外站居民的。号码录错的，请重新登记并转移已写的病历；确是同一人的，请刷身份证或跨站调档",
		Path:    "/identity/person/" + string(v.Subject),
	})
}
