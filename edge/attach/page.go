package attach

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"xiangyi/devices/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/host/web"
)

const (
	maxForm    = 4 << 10 // bytes
	maxDevices = 32

	// TestTime is long enough for a blood pressure measurement.
	TestTime = 90 * time.Second
)

// Page serves equipment.SetupPath. All exported fields are required.
type Page struct {
	*web.Host
	Site     protocol.Site
	Setup    Setup
	Models   []profile.Profile
	Kiosk    care.ID // the kiosk's terminal
	Broker   string  // where the station listens for MQTT instruments
	TestTime time.Duration

	busy sync.Mutex // one test or change at a time
}

// Mount adds the page to its host.
func (p *Page) Mount() {
	p.Handle("GET "+equipment.SetupPath, p.authorised(p.show))
	p.Handle("POST "+equipment.SetupPath, p.authorised(p.post))
}

func (p *Page) request(r *http.Request) care.Request {
	return care.Request{Actor: p.Actor(p.Sessions.Of(r)), Name: equipment.Configure}
}

// authorised has the engine decide who may use the page.
func (p *Page) authorised(serve func(http.ResponseWriter, *http.Request) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		refusals, err := p.Engine.Rehearse(r.Context(), []care.Request{p.request(r)})
		if err == nil {
			err = refusals[0]
		}
		if err == nil {
			err = serve(w, r)
		}
		if err != nil {
			p.Fail(w, r, err)
		}
	})
}

func (p *Page) show(w http.ResponseWriter, r *http.Request) error {
	return p.answer(w, r, equipment.SetupPage{}, nil)
}

func (p *Page) post(w http.ResponseWriter, r *http.Request) error {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	if err := r.ParseForm(); err != nil {
		return protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	page, err := p.act(r)
	no, refused := protocol.AsRefusal(err)
	if err != nil && !refused {
		return err
	}
	return p.answer(w, r, page, no)
}

func (p *Page) act(r *http.Request) (page equipment.SetupPage, _ error) {
	if !p.busy.TryLock() {
		return page, protocol.Refuse("busy", "正在测试另一台设备，请稍后再试")
	}
	defer p.busy.Unlock()
	added, err := p.added(r.Context())
	if err != nil {
		return page, err
	}
	if name := care.ID(r.PostForm.Get("remove")); name != "" {
		if !slices.ContainsFunc(added, func(d equipment.Setting) bool { return d.Name == name }) {
			return page, protocol.Refuse("not-found", "这台设备已经移除")
		}
		return p.save(r, equipment.Setting{Name: name, Removed: true})
	}
	others := slices.DeleteFunc(slices.Clone(added), func(d equipment.Setting) bool { return d.Use == "" })
	for _, d := range p.Setup.Declared {
		others = append(others, d.Setting)
	}
	d, err := p.read(r.PostForm, others)
	if err != nil {
		return page, err
	}
	if r.PostForm.Get("do") != "add" {
		ctx, cancel := context.WithTimeout(r.Context(), p.TestTime)
		defer cancel()
		page.Test = new(p.probe(ctx, &d))
		return page, nil
	}
	if len(added) >= maxDevices {
		return page, protocol.Refuse("too-many", "添加的设备太多，请先移除不用的")
	}
	return p.save(r, d)
}

// added lists the devices that the page can remove: the recorded ones that the configuration file does not declare, and
// with only a name those that a former host reported and recorded no setting for.
func (p *Page) added(ctx context.Context) (all []equipment.Setting, err error) {
	err = p.Store.View(ctx, func(r protocol.Reader) error {
		settings, err := equipment.Settings(r, p.Site)
		if err != nil {
			return err
		}
		reported, err := equipment.Last(r, p.Site)
		for _, d := range reported {
			if _, known := settings[d.Name]; !known && d.Unconfirmed == equipment.NotInUse {
				settings[d.Name] = equipment.Setting{Name: d.Name}
			}
		}
		for _, name := range slices.Sorted(maps.Keys(settings)) {
			if !settings[name].Removed && !p.Setup.Declares(name) {
				all = append(all, settings[name])
			}
		}
		return err
	})
	return all, err
}

// save records a setting. The Keeper then has the station open again.
func (p *Page) save(r *http.Request, d equipment.Setting) (page equipment.SetupPage, err error) {
	request := p.request(r)
	if request.Input, err = protocol.Encode(equipment.Configuration{Device: d}); err != nil {
		return page, err
	}
	if _, err := p.Do(r.Context(), request); err != nil {
		return page, fmt.Errorf("record the change of devices: %w", err)
	}
	return equipment.SetupPage{Saved: true}, nil
}

func (p *Page) answer(w http.ResponseWriter, r *http.Request, page equipment.SetupPage, no *protocol.Refusal) error {
	added, err := p.added(r.Context())
	if err != nil {
		return err
	}
	page.MQTT, page.MQTTChosen = mqttFields(r.PostForm), p.chosen(r.PostForm).Use == equipment.MQTTInstrument
	page.Added, page.Fields, page.Ports = p.table(added), p.fields(r.PostForm, p.Lang(r)), localPorts()
	status := http.StatusOK
	if no != nil {
		status = http.StatusUnprocessableEntity
	}
	p.Answer(w, r, status, "equipment/setup", page, func(c *screen.Chrome) {
		c.Title, c.Back = "添加设备", "/equipment"
		if no != nil {
			c.Errors = []screen.FieldError{{Field: no.Field, Text: p.Words.Text(c.Lang, no.Words)}}
		}
	})
	return nil
}

func (p *Page) table(added []equipment.Setting) screen.Table {
	t := screen.Table{Caption: "在本页添加或从原主机恢复的设备", Columns: []screen.Column{
		{Label: "设备"}, {Label: "连接地址"}, {Label: "添加时间"}, {Label: "操作", Hidden: true},
	}}
	for _, d := range added {
		remove := screen.Button{Label: "移除", Action: equipment.SetupPath, Fields: []screen.Hidden{{Name: "remove", Value: string(d.Name)}}}
		device := screen.Cell{Text: cmp.Or(useLabels[d.Use], "原主机没有留下配置")}
		if d.Name != d.Use.DeviceName() { // the others are named after their kind
			device.Note, device.NoteRecorded = string(d.Name), true
		}
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			device,
			{Text: d.Address, Recorded: true},
			{Text: screen.Stamp(d.At)},
			{Buttons: []screen.Button{remove}},
		}})
	}
	return t
}
