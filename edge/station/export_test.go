package station

// Equipment is what the watch sees at each look.
var Equipment = (*Station).equipment

// KioskLacks decides which links and forms the kiosk leaves out.
var KioskLacks = (*Station).kioskLacks
