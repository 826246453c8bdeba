// Package broker is the MQTT broker of the building: an embedded nats-server
// that monitors, readers and printers connect to. A PUBACK or PUBREC means that
// the message is on this disk (fsynced). It knows devices and their secrets;
// what they measure is intake's business.
//
// It speaks MQTT 3.1.1. Eclipse Paho's ten interoperability tests pass against it
// (go test ./edge/broker -run Paho -paho FOLDER says how they are run): nine for
// the station's own reader, and the tenth, which wants a topic that it may not
// subscribe to, for an instrument. These are the liberties that the standard leaves,
// and the limits that a maker of instruments should know:
//
//   - everybody has a name and a secret; others are refused with return code 5;
//   - a client identifier may hold no space, point, "*" or ">": such a client is
//     refused with return code 2;
//   - a message may hold no more than 64 KiB, or the connection
//     ends. Older and newer versions of MQTT are refused;
//   - an instrument may subscribe to its own commands and acknowledgements alone;
//     asking for more is answered with 0x80;
//   - what a device publishes on any other topic, another device's included, reaches
//     the station alone, under the sender's own name (reroute.go);
//   - a device's message of QoS 2 is stored and passed on at PUBREC, as one of QoS 1
//     is; the intake recognises its copies (qos2.go);
//   - messages of QoS 0 are not kept for a client that is away;
//   - of subscriptions that overlap, each gets its own copy of a message;
//   - what a client does not acknowledge comes again after some seconds, marked as
//     a duplicate, also while it stays connected.
package broker
