package station

import (
	"xiangyi/protocol/care"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

// Equipment is what the watch sees at each look.
var Equipment = (*Station).equipment

// KioskLacks decides which links and forms the kiosk leaves out.
var KioskLacks = (*Station).kioskLacks

// Stores gives a test what it needs to put a photo in place and to open a view.
func Stores(s *Station) (*store.DB, *blobs.Store, *care.Engine) { return s.store, s.blobs, s.engine }
