package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Kinds of this service, beside care.KindResident, care.KindStaff and
// care.KindConsent.
const (
	KindCredential protocol.Kind = "credential"    // a hash that a password is checked against
	KindAttempts   protocol.Kind = "attempts"      // wrong passwords at one site
	KindKiosk      protocol.Kind = "kiosk-session" // the doctor opens a terminal for somebody
	KindBell       protocol.Kind = "call"          // a terminal rings for the doctor
	KindLookup     protocol.Kind = "lookup"        // somebody of another station was asked for
	KindSenses     protocol.Kind = "senses"        // what a terminal can know people by
	KindTrait      protocol.Kind = "trait"         // the place of a finger or a face in an instrument
	KindPortrait   protocol.Kind = "portrait"      // the photo of an identity card
	KindCodeScreen protocol.Kind = "code-screen"   // for whose code a terminal waits
	KindOffer      protocol.Kind = "sign-in-offer" // what the county can do for who signs in

	KindOutsideAccount protocol.Kind = "outside-account" // whose account of the hospital's is whose here
)

func kinds() []care.Kind {
	return []care.Kind{
		care.ResidentKind.Kind(),
		care.StaffKind.Kind(),
		care.ConsentKind.Kind().WithSigns(care.Signing{As: "witness", Title: "见证", Roles: []care.Role{care.Doctor}, Lines: consentLines}),
		consentFormKind.Kind(),
		care.RelationKind.Kind(),
		CredentialKind.Kind(),
		AttemptsKind.Kind(),
		care.SignInKind.Kind(),
		wayInKind.Kind(),
		RevealKind.Kind(),
		signInPolicyKind.Kind(),
		LookupKind.Kind(),
		SensesKind.Kind(),
		TraitKind.Kind(),
		PortraitKind.Kind(),
		care.PhoneCodeKind.Kind(),
		CodeScreenKind.Kind(),
		OfferKind.Kind(),
		PresenceKind.Kind(),
		OutsideAccountKind.Kind(),
		KioskKind.Kind(),
		BellKind.Kind(),
	}
}

var wayInKind = care.Declare[care.WayIn](care.KindWayIn, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: mergeWayIn, Decider: care.Security, Stands: true})
