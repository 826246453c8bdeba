// Package neighbour is what two counties say to each other: the card by which one is introduced to the other, and
// letters that only the other can read and nobody else can have written. People carry a card from one county's office to
// the other's and read its fingerprint to each other; from then on letters rest on the keys that stand in it.
//
// It draws no randomness, reads no clock and knows no line. What letters are about, and which counties are trusted, is
// decided in protocol/care/service/people/othercounty.
package neighbour
