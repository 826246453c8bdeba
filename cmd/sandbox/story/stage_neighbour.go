package story

import "context"

// RegisterNeighbour registers a second resident at A, without a phone, and returns their ID.
func (s Stage) RegisterNeighbour(ctx context.Context) (person string, err error) {
	_, err = s.t.welcome(ctx, s.t.a, neighbour)
	return s.t.person(neighbour), err
}
