etcdscope_room(ui_query SOURCES keptqueries.cpp keptqueries.h queryfield.h queryline.cpp queryline
                   .h querysentences.cpp querysentences.h USES base values preferences keys query widgets
                       LIBRARIES Qt6::Gui Qt6::Widgets)
