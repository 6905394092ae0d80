// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/commandoffer.h"

namespace etcdscope {

namespace {

/// All registered CommandOffers. They are global, so that a widget can add one without an ActionRegistry.
QList<CommandOffer> &currentOffers()
{
    static QList<CommandOffer> offers;
    offers.removeIf([](const CommandOffer &offer) { return !offer.place || !offer.action; });
    return offers;
}

} // namespace

void offerCommand(const CommandOffer &offer)
{
    currentOffers().append(offer);
}

QList<CommandOffer> offersAround(SharedCommand command, const QWidget *widget)
{
    const QList<CommandOffer> offers = currentOffers();
    QList<CommandOffer> found;
    for (; widget; widget = widget->parentWidget()) {
        for (const CommandOffer &offer : offers) {
            if (offer.command == command && offer.place == widget)
                found += offer;
        }
    }
    return found;
}

QList<CommandOffer> offersShownIn(SharedCommand command, const QWidget &window)
{
    QList<CommandOffer> found = currentOffers();
    found.removeIf([&](const CommandOffer &offer) {
        return offer.command != command || !offer.place->isVisible() || !window.isAncestorOf(offer.place);
    });
    return found;
}

} // namespace etcdscope
