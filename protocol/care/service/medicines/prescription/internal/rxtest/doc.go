// Package rxtest is a county with two stations for the service's tests, which import it with a dot.
package rxtest
