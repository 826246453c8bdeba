// Package encounter loads a visit as one value. Its state, its price and the checkout's plan are worked out from that.
package encounter
