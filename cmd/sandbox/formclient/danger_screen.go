package formclient

import "context"

// DenyDanger answers the danger screen, if p is one, for oneself and with no sign. It returns the page after it.
func (b *Browser) DenyDanger(ctx context.Context, p *Page) (*Page, error) {
	for p.OK() == nil {
		f, _ := p.FormWith("/do/triage.confirm", "value", "no") // it fails only for lack of the form
		if f == nil {
			break
		}
		var err error
		if p, err = b.Submit(ctx, f, nil); err != nil {
			return nil, err
		}
	}
	return p, p.OK()
}
