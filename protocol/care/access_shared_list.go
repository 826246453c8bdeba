package care

// NeutralTaskWords replace the words of a task that would point to a specially protected condition.
const NeutralTaskWords = "有一项待办，请打开查看"

// Shared reports whether this is a shared list (View.Shared), for rows that a patient's own page draws too.
func (l *Look) Shared() bool { return l.has(ruleClearance) && l.clearance.shared }

// Listable is the name of a test, medicine or department as this view may show it beside a patient. The engine masks
// only free text, so a shared list passes such names through it.
func (l *Look) Listable(name string) string {
	if l.Shared() && Nameable(name) != name {
		return NotListed
	}
	return name
}
