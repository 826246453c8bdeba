// Package signature is the service of electronic signatures: who has a signing key, what
// they signed, and whether it holds.
//
// A member of staff makes a key and chooses its password; a security officer, who sees who
// stands there, approves it; the county's leader certifies it. The key rests locked under the
// password, so that nobody signs for anybody, an operator of the machines included. To sign
// works without a line. The county then puts its own time beside the signature, which bounds
// when it was made: so a signature outlives the end of its certificate.
//
// What is signed is the canonical text of a Document: the record's content as it stood, who
// signs it, as what and when. Anybody can check it with openssl, from the file that Export gives.
//
// Which records are signed, and as what, their own services say (care.Kind.Signs).
package signature
