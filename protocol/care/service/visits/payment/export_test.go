package payment

// MatchCodes gives the changes of PreviewCodes that need no tick. It does not know the date, so it takes no code from
// a row that has one.
func MatchCodes(entries []CodeEntry, raw []byte) (Matches, error) {
	p, err := PreviewCodes(CodesPage{Entries: entries}, raw, nil)
	if err != nil {
		return Matches{}, err
	}
	out := Matches{Rows: p.Rows, Ambiguous: len(p.Ambiguous)}
	for _, c := range p.Changes {
		out.Codes = append(out.Codes, Mapping{Type: c.Type, Own: c.Own, Code: c.New})
	}
	return out, nil
}

// Matches is what MatchCodes gives.
type Matches struct {
	Codes     []Mapping
	Rows      int // with a national code
	Ambiguous int // entries that several codes fit, which stay as they were
}
