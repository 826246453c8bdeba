package mobile

import (
	"context"
	"maps"

	"xiangyi/protocol/care/service/visits/appointment"
)

// closedItems adds booking to the county's closed service items while no clinic is scheduled.
func (s *Server) closedItems(ctx context.Context) map[string]bool {
	w := &s.config.Web
	closed := map[string]bool{}
	maps.Copy(closed, w.Closed(ctx)) // the county's map is shared
	scheduled, err := appointment.HasClinics(ctx, w.Store)
	if err != nil {
		w.Log.Warn("the clinic schedule cannot be read", "err", err)
		return closed
	}
	if !scheduled {
		closed[appointment.Item] = true
	}
	return closed
}
