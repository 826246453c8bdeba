package identity

import "xiangyi/protocol/care"

// Revealed reports whether another service's page may show a resident's whole numbers after identity.reveal.
func Revealed(l *care.Look, person care.ID) (bool, error) { return revealed(l, person) }
