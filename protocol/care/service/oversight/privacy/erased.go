package privacy

import (
	"errors"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// erasedView implements care.ErasedView.
func erasedView() care.View {
	v := care.View{Name: care.ErasedView, Roles: []care.Role{care.System}, Purpose: care.ForRights}
	return care.Show(v, func(l *care.Look, in care.AboutPerson) (last time.Time, _ error) {
		q := datarequest.RequestsByPerson.For(in.Person)
		requests, err := care.All(l, datarequest.RequestKind, q)
		if err != nil {
			return last, err
		}
		for _, f := range requests {
			if r := &f.Value; r.State == datarequest.Granted && (r.About == datarequest.Leave || r.About == datarequest.Erase) && r.Answered.After(last) {
				last = r.Answered
			}
		}
		for n := 1; ; n++ {
			c, _, err := care.Read(l, DestructionKind, in.Person+care.ID("."+strconv.Itoa(n)))
			if errors.Is(err, protocol.ErrNotFound) {
				return last, nil
			}
			if err != nil {
				return last, err
			}
			if c.Begun.After(last) {
				last = c.Begun
			}
		}
	})
}
