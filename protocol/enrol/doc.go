// Package enrol is what a new box and its county say to each other before either can
// know the other by a certificate: the one-time code that a person carries from one
// to the other, the two messages that rest on it, and the certificates that come of
// it. It draws no randomness, reads no clock and knows no line; who may enrol is
// decided in protocol/care/service/operations/stations.
//
// The code never travels. Both sides make a key of it: the box seals its request
// under it and says in it which certificate the other end of its connection showed;
// the county answers only when that was one of its own nodes', and seals the answer
// under the same key. So a stranger on the line can neither give the box another
// county nor take its place, though the box trusts no certificate yet.
package enrol
