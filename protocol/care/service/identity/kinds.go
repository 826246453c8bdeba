package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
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

var staffEdits = care.MergeRules{
	Together: [][]string{{"name", "keys"}, {"organisation", "department"}, {"suspended", "locked", "left"}},
	Finish:   merge.Finishing(func(s *care.StaffMember) error { return checkRoles(s.Roles) }),
}

func kinds() []care.Kind {
	return []care.Kind{
		{Record: care.Person{}, KindSpec: residentSpec, Edits: care.ResidentEdits, Merge: mergePerson, Decider: care.Doctor},
		{Record: care.StaffMember{}, KindSpec: staffSpec, Edits: staffEdits, Decider: care.Security},
		{Record: care.Consent{}, KindSpec: plain(care.KindConsent, protocol.ClassPersonal, protocol.RetainClinical, byField("person", "person", "at"), protocol.Index{Name: "all", Time: "at"}),
			Merge: mergeConsent, Decider: care.Doctor, Signs: []care.Signing{{As: "witness", Title: "见证", Roles: []care.Role{care.Doctor}, Lines: consentLines}}},
		{Record: ConsentForm{}, Edits: care.MergeRules{Whole: true},
			KindSpec: plain(care.KindConsentForm, protocol.ClassPublic, protocol.RetainClinical), Decider: care.Supervisor},
		{Record: care.Relation{}, KindSpec: plain(care.KindRelation, protocol.ClassPersonal, protocol.RetainClinical,
			byField("guardian", "guardian", ""), byField("ward", "ward", "")), Merge: mergeRelation, Decider: care.Doctor},
		{Record: Credential{}, KindSpec: plain(KindCredential, protocol.ClassSensitive, protocol.RetainOperational), Stands: true, Merge: mergeCredential, Decider: care.Security},
		{Record: Attempts{}, KindSpec: plain(KindAttempts, protocol.ClassInternal, protocol.RetainOperational), Merge: merge.Latest("last")},
		{Record: care.SignIn{}, KindSpec: plain(care.KindSignIn, protocol.ClassPersonal, protocol.RetainOperational), Merge: mergeSignIn},
		{Record: care.WayIn{}, KindSpec: plain(care.KindWayIn, protocol.ClassInternal, protocol.RetainOperational), Stands: true, Merge: mergeWayIn, Decider: care.Security},
		{Record: Reveal{}, KindSpec: plain(KindReveal, protocol.ClassPersonal, protocol.RetainAudit, byField("person", "person", "at")), Merge: merge.Latest("at")},
		{Record: signInPolicy{}, KindSpec: plain(kindSignInPolicy, protocol.ClassPublic, protocol.RetainAudit), Merge: merge.Latest("at"), Decider: care.Security},
		{Record: Lookup{}, KindSpec: plain(KindLookup, protocol.ClassPersonal, protocol.RetainAudit, protocol.Index{Name: "all", Time: "at"})},
		{Record: Senses{}, KindSpec: plain(KindSenses, protocol.ClassInternal, protocol.RetainOperational), Merge: merge.Latest("at")},
		{Record: Trait{}, Stands: true, KindSpec: plain(KindTrait, protocol.ClassSensitive, protocol.RetainOperational,
			byField("terminal", "terminal", "at"), byField("person", "person", "at")), Merge: merge.Latest("at")},
		{Record: Portrait{}, KindSpec: plain(KindPortrait, protocol.ClassSensitive, protocol.RetainClinical), Merge: merge.Latest("at")},
		care.PhoneCodeKind,
		{Record: CodeScreen{}, KindSpec: plain(KindCodeScreen, protocol.ClassInternal, protocol.RetainOperational), Merge: merge.Latest("at")},
		{Record: Offer{}, KindSpec: plain(KindOffer, protocol.ClassPublic, protocol.RetainOperational), Merge: merge.Latest("at")},
		{Record: Presence{}, KindSpec: plain(KindPresence, protocol.ClassInternal, protocol.RetainClinical), Merge: merge.Latest("at")},
		{Record: OutsideAccount{}, KindSpec: plain(KindOutsideAccount, protocol.ClassInternal, protocol.RetainAudit, byField("staff", "staff", "at")), Merge: merge.Latest("at")},
		{Record: KioskSession{}, KindSpec: plain(KindKiosk, protocol.ClassPersonal, protocol.RetainOperational), Merge: merge.Latest("at")},
		{Record: Bell{}, KindSpec: plain(KindBell, protocol.ClassPersonal, protocol.RetainOperational, byField("site", "site", "rung")), Merge: merge.Latest("at")},
	}
}

// byKeys finds people by the beginning of any way to read their name, folded by codec/pinyin.
var byKeys = protocol.Index{Name: "keys", Fields: []string{"keys[]"}, Prefix: true}

var residentSpec = plain(care.KindResident, protocol.ClassPersonal, protocol.RetainClinical,
	byKeys, protocol.Index{Name: care.ByGiven, Fields: []string{"given[]"}, Prefix: true}, byField("household", "household", ""), byField("last4", "last4", ""),
	byField("phone", "phone", ""), byField("group", "group", ""), byField(byRecordNumber, "record_number", ""),
	protocol.Index{Name: byHomeAndName, Fields: []string{"home", "name"}},
	byField("home", "home", "registered"), protocol.Index{Name: "recent", Time: "registered"})

// staffSpec: kept as long as the clinical records that name these people.
var staffSpec = plain(care.KindStaff, protocol.ClassInternal, protocol.RetainClinical,
	protocol.Index{Name: "all"}, byField("department", "department", ""),
	byField("organisation", "organisation", ""), byKeys)

func plain(k protocol.Kind, c protocol.Class, keep protocol.Retention, by ...protocol.Index) protocol.KindSpec {
	return protocol.KindSpec{Kind: k, Class: c, Retention: keep, Indexes: by}
}

func byField(name, path, at string) protocol.Index {
	return protocol.Index{Name: name, Fields: []string{path}, Time: at}
}
