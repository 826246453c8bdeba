// Package keystore keeps a site's secrets while its power is off. Beside the records of a box lies a file that tells nothing: in
// it the site's key, once for each lock that opens it. A lock is a staff member's sign-in, a passphrase, or a key that lies
// elsewhere: on a USB drive, in the box's TPM (by systemd's credentials), in a hardware module, or with the county.
//
// It does not know what the secrets are for. Who copies a data folder with its safe has nothing, as long as the passphrase
// holds.
//
// # Hardware modules
//
// The seam for a module (SDF, GM/T 0018; a USB key with SKF, GM/T 0016) is seal.Opener: its public key, and one operation, to
// decrypt 16 bytes inside the module. AddKey makes a lock for it, Open opens it. seal.PrivateKey is the implementation in
// software, and what the tests use.
package keystore
