package care

// ConsentEffect tells somebody who is about to withdraw a consent what of theirs that would stop: a sentence in zh-CN,
// or nothing.
type ConsentEffect func(l *Look, person ID, purpose ConsentPurpose) (string, error)

func (ConsentEffect) IsContribution() {}

// ConsentEffects gathers them from the roster.
func (l *Look) ConsentEffects(person ID, purpose ConsentPurpose) (out []string, err error) {
	for _, effect := range Contributions[ConsentEffect](l.roster) {
		text, err := effect(l, person, purpose)
		if IsRefusal(err) {
			continue // a withdrawal does not wait for the right to read
		}
		if err != nil {
			return nil, err
		}
		if text != "" {
			out = append(out, text)
		}
	}
	return out, nil
}
