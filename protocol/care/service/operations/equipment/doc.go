// Package equipment keeps how the instruments, readers and printers of stations
// stand, and who mends what is broken (D6.6): a fault opens a repair with an owner
// and a date, and ends it when the device is well again. It knows what a host says
// of a device, and neither how the device speaks nor whom it measured.
package equipment
