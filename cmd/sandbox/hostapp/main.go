// Command hostapp prints a JWT of a running sandbox's sample host app, for one of the sample residents.
package main

import (
	"flag"
	"fmt"
	"os"
	"time"

	"xiangyi/cmd/sandbox/county"
)

func main() {
	dir := flag.String("dir", ".demo", "the sandbox's folder")
	name := flag.String("name", county.Cards()[0].Name, "a resident who has a card on the control page")
	path := flag.String("path", "", "the page that the JWT's link opens")
	flag.Parse()
	jwt, err := sign(*dir, *name, *path)
	if err != nil {
		fmt.Fprintln(os.Stderr, "hostapp:", err)
		os.Exit(1)
	}
	fmt.Println(jwt)
}

func sign(dir, name, path string) (string, error) {
	app, err := county.HostAppIn(dir)
	if err != nil {
		return "", err
	}
	for _, card := range county.Cards() {
		if card.Name == name {
			return app.Sign(card.Name, card.Number, path, time.Now())
		}
	}
	return "", fmt.Errorf("no sample card has the name %s", name)
}
