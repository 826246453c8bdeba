package screening

import "xiangyi/protocol/triage"

// RedFlag is the most pressing emergency that a text on any subject describes ("RF02"), or "". Whoever typed it gets
// the advice at once, and a clinician is alerted. Where residents describe a complaint, use Deed.Assess, which can ask.
func RedFlag(text string) string { return triage.Default().RedFlag(text) }

// SymptomFields are the names of the form fields in which residents say how they are now. A host screens them when an
// action that asks about health fails. A medical history is left out, because it names past emergencies.
var SymptomFields = []string{"text", "words", "value"}
