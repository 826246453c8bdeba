package care

// NumbersRevealed reports whether the viewer has just run identity.reveal for a person. Only then may a page show that
// person's whole telephone number.
type NumbersRevealed func(l *Look, person ID) (bool, error)

func (NumbersRevealed) IsContribution() {}
